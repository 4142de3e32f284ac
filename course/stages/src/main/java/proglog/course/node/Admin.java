package proglog.course.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;

/// A pod's admin port: it answers probes, and both asks and answers for a [Census]. For many
/// threads.
final class Admin implements HttpHandler {

    private static final int EMPTY = 404;
    private static final int TIMEOUT_MILLIS = 2_000;

    private final String name;
    private final UnaryOperator<String> addresses; // of the admin ports, by name
    volatile boolean isEmpty;
    volatile @Nullable ProbedNode node; // once it runs

    private record Answer(int status, String text) {

        static Answer of(boolean isSo) {
            return isSo ? new Answer(200, "yes") : new Answer(503, "no");
        }
    }

    Admin(String name, UnaryOperator<String> addresses) {
        this.name = name;
        this.addresses = addresses;
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            ProbedNode now = node;
            Answer answer =
                    switch (exchange.getRequestURI().getPath()) {
                        case "/live" -> Answer.of(now == null || now.isLive());
                        case "/ready" -> Answer.of(now != null && now.isReady());
                        case "/voters" -> voters(exchange.getRequestHeaders().getFirst("Host"));
                        default -> new Answer(400, "ask for /live, /ready, /voters or /metrics");
                    };
            exchange.getResponseHeaders().set("Connection", "close"); // so names are looked up anew
            exchange.sendResponseHeaders(answer.status(), 0);
            exchange.getResponseBody().write((answer.text() + "\n").getBytes(UTF_8));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private Answer voters(@Nullable String host) throws InterruptedException {
        ProbedNode now = node;
        if (!addresses.apply(name).equalsIgnoreCase(host)) { // another pod had this IP address
            return new Answer(421, "this is " + addresses.apply(name));
        }
        if (now == null) {
            return isEmpty ? new Answer(EMPTY, "empty") : Answer.of(false);
        }
        Consensus<Long> raft = now.raft();
        try {
            raft.barrier().get(1, SECONDS);
        } catch (ExecutionException | TimeoutException _) {
            return Answer.of(false);
        }
        List<ClusterNode> voters = raft.nodes();
        // A removal that is not committed could still be undone.
        return !voters.isEmpty() && voters.stream().allMatch(raft::hasVote)
                ? new Answer(200, String.join(" ", voters.stream().map(ClusterNode::name).toList()))
                : Answer.of(false);
    }

    /// Asks all of `peers` but this node.
    Census census(List<String> peers) {
        Set<String> empty = new HashSet<>();
        Optional<Set<String>> voters = Optional.empty();
        for (String peer : peers.stream().filter(other -> !other.equals(name)).toList()) {
            try {
                var url = URI.create("http://" + addresses.apply(peer) + "/voters").toURL();
                var call = (HttpURLConnection) url.openConnection(Proxy.NO_PROXY);
                call.setConnectTimeout(TIMEOUT_MILLIS);
                call.setReadTimeout(TIMEOUT_MILLIS);
                if (call.getResponseCode() == EMPTY) {
                    empty.add(peer);
                } else if (call.getResponseCode() == 200) {
                    String names = new String(call.getInputStream().readAllBytes(), UTF_8);
                    voters = Optional.of(Set.of(names.strip().split(" ", -1)));
                }
                call.disconnect();
            } catch (IOException _) {
                // The peer is down or has no address yet, so nothing is known of its disk.
            }
        }
        return new Census(peers, Set.copyOf(empty), voters);
    }
}
