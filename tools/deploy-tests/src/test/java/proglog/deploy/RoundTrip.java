package proglog.deploy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/// An application of Kafka's that runs on the host or in a container.
final class RoundTrip {

    private static final Path CLASSES = Path.of("target/test-classes").toAbsolutePath();
    private static final String CLASS_PATH =
            "/test:/opt/proglog/lib/ch10-deploy.jar:/opt/proglog/lib/*";

    private RoundTrip() {}

    /// Runs the application in a container on `network`, and returns its output. The image has Java
    /// and Kafka's client, so no other image is needed.
    static String inContainer(String network, String address, String value) {
        return Program.run(
                List.of(
                        "docker",
                        "run",
                        "--rm",
                        "--no-healthcheck",
                        "--user=0",
                        "--network=" + network,
                        "--volume=" + CLASSES + ":/test:ro",
                        "--env=PROGLOG_LOG_LEVEL=ERROR",
                        "--entrypoint=java",
                        ProglogImage.name(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        CLASS_PATH,
                        RoundTrip.class.getName(),
                        address,
                        value));
    }

    /// Runs the application in a pod that is named after `value`, and returns its output.
    static String inPod(Kubernetes kubernetes, String address, String value) {
        kubernetes.run(
                """
                kubectl apply -f - <<'END'
                apiVersion: v1
                kind: Pod
                metadata: {name: %1$s}
                spec:
                  restartPolicy: Never
                  enableServiceLinks: false
                  volumes: [{name: test, hostPath: {path: '%2$s'}}]
                  containers:
                    - name: client
                      image: '%3$s'
                      imagePullPolicy: Never
                      securityContext: {runAsUser: 0}
                      env: [{name: PROGLOG_LOG_LEVEL, value: ERROR}]
                      volumeMounts: [{name: test, mountPath: /test, readOnly: true}]
                      command: [java, '-XX:TieredStopAtLevel=1', -cp, '%4$s', %5$s, '%6$s', %1$s]
                END
                """
                        .formatted(
                                value,
                                CLASSES,
                                ProglogImage.name(),
                                CLASS_PATH,
                                RoundTrip.class.getName(),
                                address));
        Waiting.until("the end of the client")
                .atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(1))
                .until(() ->
                        kubernetes
                                .get("pod " + value)
                                .at("/status/phase")
                                .asString()
                                .matches("Succeeded|Failed"));
        return kubernetes.run(
                "kubectl logs %1$s; kubectl delete pod --wait=false %1$s".formatted(value));
    }

    /// Prints the result of [#run] for a bootstrap address and a value.
    public static void main(String... arguments) throws InterruptedException, ExecutionException {
        System.out.println(run(arguments[0], arguments[1]));
    }

    /// Produces `value` to the topic, compressed with `codec`.
    static void produce(String address, String value, String codec)
            throws InterruptedException, ExecutionException {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", address, "compression.type", codec);
        try (var producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", value)).get();
        }
    }

    /// Produces `value` to a topic, and returns what a new group reads there.
    static List<String> run(String address, String value)
            throws InterruptedException, ExecutionException {
        produce(address, value, "none");
        Map<String, Object> settings = new HashMap<>(Map.of("bootstrap.servers", address));
        settings.putAll(Map.of("group.id", value, "auto.offset.reset", "earliest"));
        try (var consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            List<String> values = new ArrayList<>();
            consumer.poll(Duration.ofMinutes(1)).forEach(record -> values.add(record.value()));
            return values;
        }
    }
}
