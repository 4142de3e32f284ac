package proglog.deploy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.awaitility.core.ConditionTimeoutException;
import tools.jackson.databind.JsonNode;

/// A release of the chart, changed by the commands of the documents. Immutable.
record Release(Kubernetes kubernetes, String name) {

    private static final Duration LIMIT = Duration.ofMinutes(4);
    private static final Duration PAUSE = Duration.ofSeconds(1); // each look is a process

    /// One of its pods, as it is now.
    ///
    /// @param readySince when it became ready; [Instant#MAX] if it is not
    record Pod(
            String name,
            String image,
            String address,
            Instant created,
            Instant readySince,
            int restarts) {

        static Pod of(JsonNode pod) {
            return new Pod(
                    ChartReferences.name(pod),
                    pod.at("/spec/containers/0/image").asString(),
                    pod.at("/status/podIP").asString(""),
                    Instant.parse(pod.at("/metadata/creationTimestamp").asString()),
                    ChartReferences.items(pod.at("/status/conditions"))
                            .filter(one -> one.path("type").asString().equals("Ready"))
                            .filter(one -> one.path("status").asString().equals("True"))
                            .map(one -> Instant.parse(one.path("lastTransitionTime").asString()))
                            .findFirst()
                            .orElse(Instant.MAX),
                    pod.at("/status/containerStatuses/0/restartCount").asInt(0));
        }

        boolean isReady() {
            return readySince.isBefore(Instant.MAX);
        }
    }

    void install(String... values) {
        kubernetes.run(
                "helm install %s %s -f %s/values-kind.yaml %s"
                        .formatted(name, Repository.CHART, Repository.CHART, set(values)));
    }

    void upgrade(String... values) {
        kubernetes.run(upgradeCommand(values));
    }

    /// The upgrade's output, which says why it is refused.
    Program tryToUpgrade(String... values) {
        return kubernetes.tryToRun(upgradeCommand(values));
    }

    private String upgradeCommand(String... values) {
        return "helm upgrade %s %s --reset-then-reuse-values %s"
                .formatted(name, Repository.CHART, set(values));
    }

    private static String set(String... values) {
        return values.length == 0 ? "" : "--set " + String.join(",", values);
    }

    String selector() {
        return "-l app.kubernetes.io/instance=" + name;
    }

    /// Its pods, in the order of their names.
    List<Pod> pods() {
        return ChartReferences.items(kubernetes.get("pods " + selector()).path("items"))
                .map(Pod::of)
                .toList();
    }

    /// Deletes the pods that `arguments` name, and waits until they are gone. The wait of `kubectl`
    /// can mistake a new pod for the old one, and then never ends (kubernetes/kubernetes#135562).
    void deletePods(String arguments) {
        kubernetes.run("kubectl delete pod --wait=false " + arguments);
        Waiting.until("the end of the deleted pods")
                .atMost(LIMIT)
                .pollInterval(PAUSE)
                .until(() ->
                        kubernetes.get("pods " + selector()).findValue("deletionTimestamp")
                                == null);
    }

    /// Waits until it has `count` pods and all are ready, and returns them.
    List<Pod> awaitReady(int count) {
        kubernetes.tryToRun("kubectl rollout status statefulset --timeout=4m " + selector());
        try {
            return Waiting.until("%s ready pods of %s".formatted(count, name))
                    .atMost(LIMIT)
                    .pollInterval(PAUSE)
                    .until(
                            this::pods,
                            pods -> pods.size() == count && pods.stream().allMatch(Pod::isReady));
        } catch (ConditionTimeoutException failure) {
            throw new AssertionError(failure.getMessage() + "\n" + state(), failure);
        }
    }

    private String state() {
        return kubernetes
                .tryToRun(
                        "kubectl get pods; kubectl get events | tail -n 20; kubectl logs --prefix"
                                + " --tail=20 "
                                + selector())
                .said();
    }
}
