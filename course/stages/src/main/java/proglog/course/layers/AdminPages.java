package proglog.course.layers;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.exporter.prometheus.PrometheusHttpServer;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import java.io.IOException;
import java.util.Optional;
import proglog.course.Engines;
import proglog.course.observability.LocalTelemetry;
import proglog.course.observability.MonitoredLog;

/// A server's pages for its operator, `/metrics` and `/health`, on 127.0.0.1. For many threads.
final class AdminPages implements AutoCloseable {

    private final int port;
    private final OpenTelemetrySdk telemetry;
    private volatile Optional<MonitoredLog> log = Optional.empty();

    private AdminPages(int port) {
        this.port = port;
        this.telemetry =
                LocalTelemetry.start(
                        PrometheusHttpServer.builder()
                                .setHost("127.0.0.1")
                                .setPort(port)
                                .setDefaultHandler(this::serve));
    }

    static AdminPages start(int port) {
        return new AdminPages(port == 0 ? freePort() : port);
    }

    // The exporter does not tell which port it has got for 0.
    private static int freePort() {
        String address = Engines.localNodes("admin").getFirst().raftAddress();
        return Integer.parseInt(address.substring(address.indexOf(':') + 1));
    }

    OpenTelemetry telemetry() {
        return telemetry;
    }

    String url() {
        return "http://127.0.0.1:" + port;
    }

    void showHealthOf(MonitoredLog watched) {
        log = Optional.of(watched);
    }

    private void serve(HttpExchange exchange) throws IOException {
        if (exchange.getRequestURI().getPath().equals("/health")) {
            Optional<String> problem = log.flatMap(MonitoredLog::problem);
            respond(exchange, problem.isEmpty() ? 200 : 503, problem.orElse("ok"));
        } else {
            respond(exchange, 404, "the pages are /metrics and /health");
        }
    }

    private static void respond(HttpExchange exchange, int status, String line) throws IOException {
        try (exchange) {
            byte[] body = (line + "\n").getBytes(UTF_8);
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        telemetry.close();
    }
}
