package proglog.kafkatest;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import proglog.kafkatest.HostCalls.Started;

/// One run of a broker's node, from a start to a kill or a crash. Thread-safe.
final class NodeRun {

    private final HostProcess host;
    private final Started started;
    private volatile boolean isKilled;
    private final Queue<Fault> rules = new ConcurrentLinkedQueue<>();

    NodeRun(HostProcess host, Started started) {
        this.host = host;
        this.started = started;
    }

    HostProcess host() {
        return host;
    }

    Started started() {
        return started;
    }

    void noteKill() {
        isKilled = true;
    }

    boolean isAlive() {
        return !isKilled && host.isAlive();
    }

    boolean hasCrashed() {
        return !isKilled && !host.isAlive();
    }

    void requireAlive() {
        if (isKilled) {
            throw new IllegalStateException(
                    "the test broker was killed; restart() starts it again");
        } else if (!host.isAlive()) {
            throw crash();
        }
    }

    IllegalStateException crash() {
        return host.failure("has crashed");
    }

    /// Adds a fault `rule` in JSON.
    Fault add(String rule) {
        Fault fault = new Fault(this, Json.number(call("POST", "/faults", rule), "id"));
        rules.add(fault);
        return fault;
    }

    void removeFaults() {
        for (Fault fault = rules.poll(); fault != null; fault = rules.poll()) {
            fault.remove();
        }
    }

    /// Calls the admin port, and returns the body of its response.
    String call(String method, String path, String body) {
        requireAlive();
        try {
            var url = URI.create(started.console() + path).toURL();
            var call = (HttpURLConnection) url.openConnection(Proxy.NO_PROXY);
            call.setRequestMethod(method);
            call.setReadTimeout((int) HostProcess.PATIENCE.toMillis());
            call.setRequestProperty("content-type", "application/json");
            if (!body.isEmpty()) {
                call.setDoOutput(true);
                try (OutputStream out = call.getOutputStream()) {
                    out.write(body.getBytes(UTF_8));
                }
            }
            boolean isDone = call.getResponseCode() < HttpURLConnection.HTTP_BAD_REQUEST;
            try (InputStream in = isDone ? call.getInputStream() : call.getErrorStream()) {
                String response = new String(in.readAllBytes(), UTF_8);
                if (!isDone) {
                    throw new IllegalArgumentException(Json.error(response));
                }
                return response;
            }
        } catch (IOException failure) {
            requireAlive();
            throw new UncheckedIOException("the test broker does not respond: " + failure, failure);
        }
    }
}
