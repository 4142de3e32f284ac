package proglog.course.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;
import proglog.Deadline;
import proglog.course.node.ManifestCase.Verdict;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Asks the API server, the controllers and the scheduler of `.ci/with-kubernetes --control-plane`
/// for their verdicts. Each case has a namespace, and Nodes like the model's machines.
@Tag("slow")
@EnabledIfEnvironmentVariable(named = "PROGLOG_CONTROL_PLANE", matches = ".+")
final class RealVerdictsTest {

    // A pod that does not fit is tried again after 10 s at most.
    private static final Duration QUIET = Duration.ofSeconds(15);

    /// What has become of a case's pods. Those that are scheduled are green or broken.
    private record Outcome(Verdict verdict, String why) {}

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void kubernetesGivesEachCaseItsVerdict(@TempDir Path folder) throws Exception {
        List<ManifestCase> cases = ManifestCase.all();
        kubectl("create", "-f", write(folder, surroundings(cases)));
        Map<String, Outcome> outcomes = new HashMap<>();
        for (int i = 0; i < cases.size(); i++) {
            try {
                kubectl("apply", "-n", "case-" + i, "-f", write(folder, cases.get(i).yaml()));
            } catch (IOException failure) {
                outcomes.put("case-" + i, new Outcome(Verdict.REJECTED, failure.toString()));
            }
        }
        settled().forEach(outcomes::putIfAbsent);

        List<String> differences = new ArrayList<>();
        for (int i = 0; i < cases.size(); i++) {
            Verdict verdict = cases.get(i).verdict();
            Outcome outcome = outcomes.get("case-" + i);
            System.out.println(cases.get(i) + "\n    " + outcome);
            if (outcome == null
                    || outcome.verdict() != (verdict == Verdict.BROKEN ? Verdict.GREEN : verdict)) {
                differences.add(cases.get(i) + "\n    " + outcome + "\n");
            }
        }
        assertThat(differences).isEmpty();
    }

    private static String surroundings(List<ManifestCase> cases) {
        var yaml =
                new StringBuilder(
                        """
                        apiVersion: storage.k8s.io/v1
                        kind: StorageClass
                        metadata:
                          name: standard
                          annotations: {storageclass.kubernetes.io/is-default-class: "true"}
                        provisioner: kubernetes.io/no-provisioner
                        volumeBindingMode: WaitForFirstConsumer
                        """);
        for (int i = 0; i < cases.size(); i++) {
            yaml.append(
                    """
                    ---
                    apiVersion: v1
                    kind: Namespace
                    metadata:
                      name: case-%1$s
                      annotations: {scheduler.alpha.kubernetes.io/node-selector: case=c%1$s}
                    """
                            .formatted(i));
            // A case that is wrongly listed as rejected stays pending, which fails the test, too.
            for (int at = Scheduler.CONTROL_PLANE;
                    at <= Scheduler.MACHINES && cases.get(i).verdict() != Verdict.REJECTED;
                    at++) {
                yaml.append(machine(i, at)).append(disk(i + "-" + at, "ReadWriteOnce"));
            }
        }
        for (int i = 0; i < 20; i++) {
            yaml.append(disk("of-one-pod-" + i, "ReadWriteOncePod"));
        }
        return yaml.toString();
    }

    private static String machine(int ofCase, int number) {
        Map<String, String> labels = new HashMap<>(Scheduler.labels(number));
        labels.put("case", "c" + ofCase);
        Map<String, String> room = new HashMap<>(Scheduler.ROOM);
        room.put("pods", "110");
        var json = JsonMapper.shared();
        return """
        ---
        apiVersion: v1
        kind: Node
        metadata: {name: machine-%s-%s, labels: %s}
        spec: {taints: [%s]}
        status: {capacity: %s}
        """
                .formatted(
                        ofCase,
                        number,
                        json.writeValueAsString(labels),
                        number == Scheduler.CONTROL_PLANE
                                ? "{key: node-role.kubernetes.io/control-plane, effect: NoSchedule}"
                                : "",
                        json.writeValueAsString(room));
    }

    private static String disk(String name, String accessMode) {
        return """
        ---
        apiVersion: v1
        kind: PersistentVolume
        metadata: {name: disk-%s}
        spec:
          storageClassName: standard
          accessModes: [%s]
          capacity: {storage: %s}
          hostPath: {path: /never-mounted}
        """
                .formatted(name, accessMode, Scheduler.LARGEST_DISK);
    }

    /// The outcomes by namespace, once they have stopped changing.
    private static Map<String, Outcome> settled() throws Exception {
        Deadline limit = Deadline.after(Duration.ofMinutes(10));
        Map<String, Outcome> before = Map.of();
        Map<String, Outcome> now = outcomes();
        while (!now.equals(before) && limit.pause(QUIET)) {
            before = now;
            now = outcomes();
        }
        return now;
    }

    private static Map<String, Outcome> outcomes() throws IOException {
        Map<String, Outcome> outcomes = new HashMap<>();
        for (JsonNode pod : list("pods")) {
            boolean isScheduled = pod.path("spec").has("nodeName");
            outcomes.merge(
                    pod.at("/metadata/namespace").asString(),
                    new Outcome(
                            isScheduled ? Verdict.GREEN : Verdict.PENDING,
                            pod.at("/status/conditions/0/message").asString("")),
                    (one, other) -> one.verdict() == Verdict.PENDING ? one : other);
        }
        for (JsonNode event : list("events", "--field-selector=reason=FailedCreate")) {
            outcomes.putIfAbsent(
                    event.at("/metadata/namespace").asString(),
                    new Outcome(Verdict.REJECTED, event.path("message").asString()));
        }
        return outcomes;
    }

    private static JsonNode list(String... what) throws IOException {
        var words = Stream.concat(Stream.of("get", "-A", "-o", "json"), Stream.of(what));
        return JsonMapper.shared().readTree(kubectl(words.toArray(String[]::new))).path("items");
    }

    private static String write(Path folder, String yaml) throws IOException {
        return Files.writeString(folder.resolve("all.yaml"), yaml).toString();
    }

    private static String kubectl(String... words) throws IOException {
        var where = Stream.of("kubectl", "--kubeconfig", System.getenv("PROGLOG_CONTROL_PLANE"));
        return Image.run(Stream.concat(where, Stream.of(words)).toArray(String[]::new));
    }
}
