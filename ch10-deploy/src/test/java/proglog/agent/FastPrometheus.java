package proglog.agent;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import proglog.Background;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A real Prometheus with the supplied rules, in which each minute takes four seconds. For one
/// thread only.
final class FastPrometheus implements AutoCloseable {

    private static final int SECONDS_OF_A_MINUTE = 4;
    private static final Path RULES = Path.of("../ch06-observability/prometheus/proglog.rules.yml");
    private static final Pattern MINUTES = Pattern.compile("(\\[|for: |offset )(\\d+)m");
    private static final Pattern LISTENING = Pattern.compile("\"Listening on\" address=(\\S+)");

    private final Process process;
    private final Path output;
    private final HttpClient client = HttpClient.newHttpClient();

    private FastPrometheus(Process process, Path output) {
        this.process = process;
        this.output = output;
    }

    /// @param targets host:port of each admin port
    static FastPrometheus start(Path folder, List<String> targets) throws IOException {
        Files.writeString(
                folder.resolve("rules.yml"),
                MINUTES.matcher(Files.readString(RULES))
                        .replaceAll(found ->
                                found.group(1)
                                        + SECONDS_OF_A_MINUTE * Integer.parseInt(found.group(2))
                                        + "s")
                        .replace(" * 60\n", " * " + SECONDS_OF_A_MINUTE + "\n"));
        Files.writeString(
                folder.resolve("prometheus.yml"),
                """
                global: {scrape_interval: 3s, scrape_timeout: 3s, evaluation_interval: 1s}
                rule_files: [rules.yml]
                scrape_configs: [{job_name: proglog, static_configs: [{targets: ['%s']}]}]
                """
                        .formatted(String.join("', '", targets)));
        Path output = folder.resolve("prometheus.log");
        Process process =
                new ProcessBuilder(
                                "timeout",
                                "600",
                                "prometheus",
                                "--config.file=prometheus.yml",
                                "--storage.tsdb.path=tsdb",
                                "--web.listen-address=127.0.0.1:0")
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        FastPrometheus started = new FastPrometheus(process, output);
        Background.until(started::isReady);
        return started;
    }

    private boolean isReady() {
        if (!process.isAlive()) {
            throw new AssertionError("Prometheus has ended: " + printed());
        }
        return printed().contains("Server is ready") && LISTENING.matcher(printed()).find();
    }

    /// Its log so far.
    String printed() {
        try {
            return Files.readString(output);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    boolean finds(String promQl) {
        return !query(promQl).isEmpty();
    }

    /// Each alert that is pending or firing, as `state name: summary`.
    List<String> alerts() {
        return get("alerts")
                .path("alerts")
                .valueStream()
                .map(one ->
                        "%s %s: %s"
                                .formatted(
                                        one.path("state").asString(),
                                        one.at("/labels/alertname").asString(),
                                        one.at("/annotations/summary").asString()))
                .toList();
    }

    /// The name of each alert that has fired at any time after `since`.
    List<String> fired(Instant since) {
        long millis = Duration.between(since, Instant.now()).toMillis();
        return query("max_over_time(ALERTS{alertstate='firing'}[%sms])".formatted(millis))
                .findValuesAsString("alertname");
    }

    private JsonNode query(String promQl) {
        return get("query?query=" + URLEncoder.encode(promQl, StandardCharsets.UTF_8))
                .required("result");
    }

    private JsonNode get(String path) {
        String address = LISTENING.matcher(printed()).results().findFirst().orElseThrow().group(1);
        var request =
                HttpRequest.newBuilder(URI.create("http://%s/api/v1/%s".formatted(address, path)))
                        .timeout(Duration.ofSeconds(30))
                        .build();
        return JsonMapper.shared()
                .readTree(client.sendAsync(request, BodyHandlers.ofString()).join().body())
                .required("data");
    }

    @Override
    public void close() throws InterruptedException {
        client.close();
        process.destroy(); // `timeout` forwards the signal
        process.waitFor(Duration.ofSeconds(10));
    }
}
