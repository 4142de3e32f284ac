package proglog.course.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import proglog.course.StallWatch;
import proglog.course.Story;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/// A server with the reader's handler, and a client that notes each request and response as a step
/// of a story. For one thread only.
final class Curl implements AutoCloseable {

    private final HttpServer server;
    private final HttpClient client;
    private final List<Throwable> thrown; // by the handler; the JDK's server would hide them
    private final Semaphore handled; // a permit for each call of the handler that has ended
    private final List<String> steps = new ArrayList<>();

    private Curl(HttpServer server, HttpClient client, List<Throwable> thrown, Semaphore handled) {
        this.handled = handled;
        this.server = server;
        this.client = client;
        this.thrown = thrown;
    }

    static Curl serve(HttpHandler handler) throws IOException {
        List<Throwable> thrown = new CopyOnWriteArrayList<>();
        Semaphore handled = new Semaphore(0);
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    try {
                        handler.handle(exchange);
                    } catch (IOException | RuntimeException failure) {
                        thrown.add(failure);
                        throw failure;
                    } finally {
                        handled.release();
                    }
                });
        server.setExecutor(Thread::startVirtualThread);
        server.start();
        HttpClient client =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .proxy(HttpClient.Builder.NO_PROXY)
                        .build();
        return new Curl(server, client, thrown, handled);
    }

    void step(String step) {
        steps.add(step);
    }

    /// @param advice what is unusual about this request, in case it gets no response
    Answer call(String method, String path, String body, String advice) {
        return Actor.unchecked(() -> send(method, path, body, advice));
    }

    private Answer send(String method, String path, String body, String advice)
            throws InterruptedException {
        StallWatch.progress();
        steps.add("%s %s %s".formatted(method, path, shortened(body)).strip());
        URI uri = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + path);
        HttpRequest request =
                HttpRequest.newBuilder(uri)
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .build();
        try {
            var pending = client.sendAsync(request, HttpResponse.BodyHandlers.ofString(UTF_8));
            // The first request loads Jackson, which takes a busy machine seconds. So the time for
            // the response counts from the handler's end.
            if (!handled.tryAcquire(StallWatch.PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                throw Story.ofStall("The handler did not return.", steps, "Wait for no record.");
            }
            HttpResponse<String> response = pending.get(5, TimeUnit.SECONDS);
            if (!thrown.isEmpty() && handled.tryAcquire(1, TimeUnit.SECONDS)) {
                throw unanswered(advice); // the JDK's client has tried a second time
            }
            thrown.clear();
            steps.add(
                    "%s  ->  %s %s"
                            .formatted(
                                    steps.removeLast(),
                                    response.statusCode(),
                                    shortened(response.body())));
            return new Answer(response);
        } catch (ExecutionException | TimeoutException _) {
            throw unanswered(advice);
        }
    }

    private Story unanswered(String advice) {
        if (thrown.isEmpty()) {
            return story(
                    "The last request got no complete response.",
                    "Send the headers with the body's length in bytes, write the body, and close"
                            + " the exchange. "
                            + advice);
        }
        if (thrown.getLast() instanceof UnsupportedOperationException notWritten) {
            throw notWritten;
        }
        steps.add("the handler threw " + thrown.getLast());
        Story story =
                story(
                        "The last request got no response: the server closed the connection.",
                        "No exception may leave handle. " + advice);
        story.initCause(thrown.getLast());
        return story;
    }

    Story story(String broken, String advice) {
        return new Story(broken, steps, advice);
    }

    private static String shortened(String text) {
        return text.length() <= 100
                ? text
                : text.substring(0, 60) + "... (" + text.length() + " characters)";
    }

    @Override
    public void close() {
        client.shutdownNow();
        server.stop(0);
    }

    /// The response to the last request.
    final class Answer {

        private final HttpResponse<String> response;

        private Answer(HttpResponse<String> response) {
            this.response = response;
        }

        /// Expects status 200 and `json`, with its fields in any order.
        void expect(String json, String advice) {
            if (response.statusCode() != 200 || !parse(json).equals(parse(response.body()))) {
                throw story("The response should have been 200 `" + shortened(json) + "`.", advice);
            }
            requireJsonType();
        }

        /// Expects one of the `statuses`, which have spaces between them.
        void expectError(String statuses, String why) {
            if (!statuses.contains(String.valueOf(response.statusCode()))) {
                String status = statuses.replace(" ", " or ");
                throw story("The last response should have had the status " + status + ".", why);
            }
            if (!parse(response.body()).path("error").isString()) {
                throw story(
                        "The body of an error must be {\"error\":\"...\"}.",
                        "Let Jackson write it: a message may contain quotes.");
            }
            requireJsonType();
        }

        private void requireJsonType() {
            String type = response.headers().firstValue("Content-Type").orElse("");
            if (!type.startsWith("application/json")) {
                throw story(
                        "The last response lacks the header Content-Type: application/json.",
                        "Set the header before you call sendResponseHeaders.");
            }
        }

        private static JsonNode parse(String json) {
            try {
                return JsonMapper.shared().readTree(json);
            } catch (JacksonException _) {
                return MissingNode.getInstance();
            }
        }
    }
}
