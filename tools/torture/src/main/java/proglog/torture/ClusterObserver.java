package proglog.torture;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import proglog.Deadline;
import proglog.v1.Server;

/// Observes the cluster as a client does, and restarts nodes as systemd does. For many threads.
final class ClusterObserver {

    private static final int ADMIN_PORT = 8403;
    private static final Duration STEP = Duration.ofMillis(50);
    private static final Duration ELECTION = Duration.ofSeconds(5);

    // About 1 MB. Nodes share the processors, and their compiler does not use the instructions for
    // AES.
    private static final int COPIED_RECORDS_PER_SECOND = 6_000;

    private final TortureCluster cluster;
    private final ClientContext context;
    private final ViolationLog violations;

    ClusterObserver(TortureCluster cluster, ClientContext context, ViolationLog violations) {
        this.cluster = cluster;
        this.context = context;
        this.violations = violations;
    }

    /// A condition to wait for.
    interface Condition {
        boolean holds() throws InterruptedException;
    }

    /// Waits until `condition` holds; returns whether it does.
    static boolean await(Duration timeout, Condition condition) throws InterruptedException {
        long end = System.nanoTime() + timeout.toNanos();
        while (!condition.holds()) {
            if (System.nanoTime() - end > 0) {
                return false;
            }
            Thread.sleep(STEP);
        }
        return true;
    }

    /// The leader, as reported by one of `asked`; empty if there is none in time.
    Optional<TortureNode> leader(List<TortureNode> asked) throws InterruptedException {
        Deadline deadline = Deadline.after(ELECTION);
        while (!deadline.hasPassed()) {
            for (TortureNode node : asked) {
                Optional<TortureNode> leader = leaderBy(node);
                if (leader.isPresent()) {
                    return leader;
                }
            }
            Thread.sleep(STEP);
        }
        return Optional.empty();
    }

    private Optional<TortureNode> leaderBy(TortureNode asked) {
        List<Server> servers = context.connections().servers(asked.number()).orElse(List.of());
        return servers.stream()
                .filter(Server::getIsLeader)
                .flatMap(server ->
                        cluster.voters().stream()
                                .filter(node -> node.name().equals(server.getId())))
                .findFirst();
    }

    /// `timeout`, and the time in which a slow node copies the whole log.
    Duration withCopying(Duration timeout) {
        return timeout.plusSeconds(context.next() / COPIED_RECORDS_PER_SECOND);
    }

    /// Waits until `node` answers clients.
    boolean awaitAnswer(TortureNode node, Duration timeout) throws InterruptedException {
        return await(timeout, () -> context.connections().servers(node.number()).isPresent());
    }

    /// Waits until `/health/ready` of every regular node responds with 200.
    boolean awaitAllReady(Duration timeout) throws InterruptedException {
        return awaitSupervised(
                timeout, () -> cluster.voters().stream().allMatch(ClusterObserver::isReady));
    }

    private static boolean isReady(TortureNode node) {
        try {
            return probe(node, ELECTION) == HttpURLConnection.HTTP_OK;
        } catch (IOException _) {
            return false;
        }
    }

    /// The status code of the readiness probe of `node`.
    static int probe(TortureNode node, Duration timeout) throws IOException {
        URI probe = URI.create("http://%s:%s/health/ready".formatted(node.host(), ADMIN_PORT));
        var connection = (HttpURLConnection) probe.toURL().openConnection(Proxy.NO_PROXY);
        connection.setConnectTimeout((int) timeout.toMillis());
        connection.setReadTimeout((int) timeout.toMillis());
        try {
            return connection.getResponseCode();
        } finally {
            connection.disconnect();
        }
    }

    /// Waits until `node` is, or is no longer, a voter according to another node.
    boolean awaitVoter(TortureNode node, boolean isVoter, Duration timeout)
            throws InterruptedException {
        return awaitSupervised(
                timeout,
                () ->
                        cluster.voters().stream()
                                .filter(other -> other != node && other.isRunning())
                                .anyMatch(other -> confirms(other, node.name(), isVoter)));
    }

    private boolean confirms(TortureNode asked, String name, boolean isVoter) {
        return context.connections()
                .servers(asked.number())
                .filter(servers -> !servers.isEmpty())
                .map(servers ->
                        servers.stream().anyMatch(server -> server.getId().equals(name)) == isVoter)
                .orElse(false);
    }

    /// Waits until `node` has all records acknowledged so far.
    boolean awaitCaughtUp(TortureNode node, Duration timeout) throws InterruptedException {
        long min = context.next();
        return awaitSupervised(timeout, () -> next(node).orElse(-1L) >= min);
    }

    /// Waits until all voters have all records acknowledged so far.
    boolean awaitAllCaughtUp(Duration timeout) throws InterruptedException {
        long min = context.next();
        return awaitSupervised(
                timeout,
                () -> cluster.voters().stream().allMatch(node -> next(node).orElse(-1L) >= min));
    }

    /// Waits until `more` appends are acknowledged.
    boolean awaitAppends(long more, Duration timeout) throws InterruptedException {
        long enough = context.acknowledged() + more;
        return awaitSupervised(timeout, () -> context.acknowledged() >= enough);
    }

    /// Waits until `condition` holds, and meanwhile restarts nodes that have exited, as systemd or
    /// Kubernetes would.
    boolean awaitSupervised(Duration timeout, BooleanSupplier condition)
            throws InterruptedException {
        return await(
                timeout,
                () -> {
                    restartEnded();
                    return condition.getAsBoolean();
                });
    }

    /// Restarts the nodes that have ended by themselves, and checks that they had a reason.
    void restartEnded() {
        for (TortureNode node : cluster.voters()) {
            try {
                node.restartIfEnded().ifPresent(exitCode -> noteExit(node.name(), exitCode));
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
    }

    private void noteExit(String node, int exitCode) {
        context.history().note("%s has ended with exit code %s".formatted(node, exitCode));
        context.figures().count("processes that ended by themselves");
        HealthChecks.exit(context.sickness(), node, exitCode).ifPresent(violations::add);
    }

    /// The number of records on each voter that answers.
    Map<String, Long> lengths() {
        Map<String, Long> lengths = new HashMap<>();
        cluster.voters()
                .forEach(node -> next(node).ifPresent(next -> lengths.put(node.name(), next)));
        return lengths;
    }

    private Optional<Long> next(TortureNode node) {
        return context.connections().next(node.number());
    }
}
