package proglog.clients;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Starts the programs of `applications/pom.xml` beside a cluster.
record Applications(LocalCluster cluster, String classPath, Path directory) {

    static Applications download(LocalCluster cluster, Path directory)
            throws IOException, InterruptedException {
        return new Applications(cluster, cluster.downloadKafka(), directory);
    }

    /// Starts `main` with `arguments`, and then the path of a file with `settings`.
    Program start(String main, String settings, String... arguments) throws IOException {
        List<String> command = Program.kafka(classPath, main, arguments);
        command.add(
                Files.writeString(
                                Files.createTempFile(directory, "program", ".properties"), settings)
                        .toString());
        return cluster.start("", command);
    }

    /// Starts a worker of Connect that listens at `rest`, with further `settings`.
    Program worker(String rest, String settings) throws IOException {
        String clientSettings = Files.readString(cluster.file("client.properties"));
        // The clients of connectors do not inherit the worker's settings for TLS.
        String ofConnectors =
                Stream.of("producer.", "consumer.", "admin.")
                        .map(prefix -> clientSettings.replaceAll("(?m)^(?=[a-z])", prefix))
                        .collect(Collectors.joining());
        return start(
                "org.apache.kafka.connect.cli.ConnectDistributed",
                clientSettings
                        + ofConnectors
                        + """
                        listeners=%s
                        group.id=connect
                        config.storage.topic=connect-configs
                        offset.storage.topic=connect-offsets
                        status.storage.topic=connect-status
                        key.converter=org.apache.kafka.connect.storage.StringConverter
                        value.converter=org.apache.kafka.connect.storage.StringConverter
                        plugin.discovery=service_load
                        offset.flush.interval.ms=500
                        """
                                .formatted(rest)
                        + settings);
    }

    /// Connects `file` with the topic `lines`. Returns false while the worker starts or rebalances.
    ///
    /// @param more further members of the JSON object, each after a comma
    static boolean putConnector(String rest, String type, Path file, String more)
            throws InterruptedException {
        String json =
                """
                {"connector.class": "%s", "file": "%s", "topic": "lines", "topics": "lines"%s}
                """
                        .formatted(type, file, more);
        HttpRequest request =
                HttpRequest.newBuilder(URI.create("%s/connectors/%s/config".formatted(rest, type)))
                        .header("Content-Type", "application/json")
                        .timeout(Duration.ofSeconds(30))
                        .PUT(HttpRequest.BodyPublishers.ofString(json))
                        .build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() < 300;
        } catch (IOException _) {
            return false;
        }
    }
}
