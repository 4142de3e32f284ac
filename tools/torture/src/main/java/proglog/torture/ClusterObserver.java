package proglog.torture;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import proglog.Deadline;
import proglog.torture.progress.Patience;
import proglog.v1.Server;

/// Observes the cluster as a client does, and restarts nodes as systemd does. For many threads.
final class ClusterObserver {

    private static final int ADMIN_PORT = 8403;
    private static final String READY = "ready";
    private static final Duration STEP = Duration.ofMillis(50);
    private static final Duration ELECTION = Duration.ofSeconds(5);
    private static final Pattern UNREADY = Pattern.compile("\\d+ of its replicas");

    private final TortureCluster cluster;
    private final ClientContext context;
    private final ViolationLog violations;

    ClusterObserver(TortureCluster cluster, ClientContext context, ViolationLog violations) {
        this.cluster = cluster;
        this.context = context;
        this.violations = violations;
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

    /// Waits until the processes of all voters have started, and serve the default log.
    void awaitStart() throws InterruptedException {
        var _ =
                context.patience()
                        .of(Patience.RECOVERY)
                        .await(() -> {
                            restartEnded();
                            return lengths().size() == cluster.voters().size();
                        });
    }

    /// Waits until `node` answers clients.
    boolean awaitAnswer(TortureNode node) throws InterruptedException {
        return context.patience()
                .await(() -> context.connections().servers(node.number()).isPresent());
    }

    /// Waits until `/health/ready` of every regular node responds with 200.
    boolean awaitAllReady() throws InterruptedException {
        return awaitSupervised(() -> cluster.voters().stream().allMatch(ClusterObserver::isReady));
    }

    private static boolean isReady(TortureNode node) {
        return readiness(node).equals(READY);
    }

    private static String readiness(TortureNode node) {
        try {
            return probe(node, Patience.RESPONSE);
        } catch (IOException _) {
            return "no response";
        }
    }

    /// Sends a readiness probe to `node`, and returns in a few words how far the node is.
    static String probe(TortureNode node, Duration limit) throws IOException {
        URI probe = URI.create("http://%s:%s/health/ready".formatted(node.host(), ADMIN_PORT));
        var connection = (HttpURLConnection) probe.toURL().openConnection(Proxy.NO_PROXY);
        connection.setConnectTimeout((int) limit.toMillis());
        connection.setReadTimeout((int) limit.toMillis());
        try {
            if (connection.getResponseCode() == HttpURLConnection.HTTP_OK) {
                return READY;
            }
            try (InputStream body = connection.getErrorStream()) {
                String checks =
                        body == null ? "" : new String(body.readAllBytes(), StandardCharsets.UTF_8);
                return UNREADY.matcher(checks)
                        .results()
                        .map(MatchResult::group)
                        .findFirst()
                        .orElse("not ready");
            }
        } finally {
            connection.disconnect();
        }
    }

    /// Waits until `node` is, or is no longer, a voter according to another node.
    boolean awaitVoter(TortureNode node, boolean isVoter) throws InterruptedException {
        return awaitSupervised(() ->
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
    boolean awaitCaughtUp(TortureNode node) throws InterruptedException {
        long min = context.next();
        return awaitSupervised(() -> next(node).orElse(-1L) >= min);
    }

    /// Waits until all voters have all records acknowledged so far.
    boolean awaitAllCaughtUp() throws InterruptedException {
        long min = context.next();
        return awaitSupervised(
                () -> cluster.voters().stream().allMatch(node -> next(node).orElse(-1L) >= min));
    }

    /// Waits until `more` appends are acknowledged.
    boolean awaitAppends(long more) throws InterruptedException {
        long enough = context.acknowledged() + more;
        return awaitSupervised(() -> context.acknowledged() >= enough);
    }

    /// Waits until `condition` holds, and meanwhile restarts nodes that have exited, as systemd or
    /// Kubernetes would.
    boolean awaitSupervised(BooleanSupplier condition, Supplier<List<?>> milestones)
            throws InterruptedException {
        return context.patience()
                .await(
                        () -> {
                            restartEnded();
                            return condition.getAsBoolean();
                        },
                        milestones);
    }

    private boolean awaitSupervised(BooleanSupplier condition) throws InterruptedException {
        long goal = context.next();
        return awaitSupervised(
                condition,
                () ->
                        cluster.all().stream()
                                .filter(TortureNode::isRunning)
                                .map(node -> milestone(node, goal))
                                .toList());
    }

    // Records beyond the `goal` are no progress, because the clients never stop appending. A
    // snapshot on its way shows only on the disk.
    private String milestone(TortureNode node, long goal) {
        long next = Math.min(goal, next(node).orElse(-1L));
        long copied = next < goal ? DiskWatch.mebibytes(node.disk().data()) : 0;
        return "%s %s %s %s".formatted(node, next, copied, readiness(node));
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
