package proglog.deploy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;

/// A Kafka client that logs in with a password, and prints each broker's rack. It has a process of
/// its own, because only a JVM's start can give it the names of pods.
final class PasswordClient {

    private PasswordClient() {}

    /// Runs the client, and returns its output.
    ///
    /// @param addresses the IP address of each broker's host name
    static String run(
            Map<String, String> addresses, Path certificates, String user, String password)
            throws IOException {
        Path hosts = hosts(addresses, certificates);
        List<String> command =
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Djdk.net.hosts.file=" + hosts,
                        "-cp",
                        System.getProperty("java.class.path"),
                        PasswordClient.class.getName(),
                        addresses.keySet().iterator().next() + ":9092",
                        certificates.resolve("ca.pem").toString(),
                        user,
                        password);
        return Program.tryToRun(command, Map.of()).said();
    }

    /// Writes a file for `jdk.net.hosts.file` beside `certificates`, and returns it.
    static Path hosts(Map<String, String> addresses, Path certificates) throws IOException {
        return Files.write(
                certificates.resolveSibling("hosts"),
                addresses.entrySet().stream()
                        .map(host -> host.getValue() + " " + host.getKey())
                        .toList());
    }

    /// The arguments are the bootstrap address, the CA's file, the user and the password.
    public static void main(String... arguments) throws InterruptedException, ExecutionException {
        String login =
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"%s\" password=\"%s\";"
                        .formatted(arguments[2], arguments[3]);
        Map<String, Object> settings =
                Map.of(
                        "bootstrap.servers",
                        arguments[0],
                        "security.protocol",
                        "SASL_SSL",
                        "sasl.mechanism",
                        "SCRAM-SHA-512",
                        "sasl.jaas.config",
                        login,
                        "ssl.truststore.type",
                        "PEM",
                        "ssl.truststore.location",
                        arguments[1]);
        try (Admin admin = Admin.create(settings)) {
            for (Node broker : admin.describeCluster().nodes().get()) {
                System.out.println(broker.host() + " is in " + broker.rack());
            }
        }
    }
}
