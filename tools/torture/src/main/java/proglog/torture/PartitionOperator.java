package proglog.torture;

import io.grpc.ChannelCredentials;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import proglog.CommitLogException;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;
import proglog.loadbalance.Message;
import proglog.loadbalance.MessageConsumer;
import proglog.loadbalance.NamedLog;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.CopyInfo;
import proglog.logs.v1.LogInfo;
import proglog.logs.v1.Retention;
import proglog.torture.progress.Patience;
import proglog.torture.progress.Wait;

/// Creates, inspects and deletes partitions with the client library. For many threads.
///
/// A thread that moves replicas or changes a retention holds its monitor, so that a fault of the
/// logs sees no other such change.
final class PartitionOperator {

    /// The name under which the run saves positions.
    static final String READER = "reader";

    private static final Retention KEEP_ALL = Retention.newBuilder().setBytes(0).build();
    private static final Duration RETRY = Duration.ofMillis(500);
    private static final int LIST_PAUSE_MILLIS = 50;
    private static final int DESCRIBED = 16;

    private final TortureCluster cluster;
    private final ChannelCredentials credentials;
    private final Proglog client;
    private final History history;
    private final Patience patience;

    PartitionOperator(
            TortureCluster cluster,
            ChannelCredentials credentials,
            Proglog client,
            History history,
            Patience patience) {
        this.patience = patience;
        this.cluster = cluster;
        this.credentials = credentials;
        this.client = client;
        this.history = history;
    }

    /// The client that the whole run shares.
    Proglog client() {
        return client;
    }

    /// Another client; the caller closes it.
    Proglog connect() {
        return Proglog.connect(cluster.target(), credentials);
    }

    /// Creates a log that keeps all records.
    NamedLog create(String name) throws InterruptedException {
        return create(name, 1);
    }

    /// The same for a topic; returns its first partition.
    NamedLog create(String name, int partitions) throws InterruptedException {
        return insist(
                name,
                () -> {
                    try {
                        return client.logs().create(name, KEEP_ALL, partitions);
                    } catch (IllegalArgumentException _) { // an attempt in doubt has created it
                        return client.log(name);
                    }
                });
    }

    void delete(String name) throws InterruptedException {
        var _ =
                insist(
                        name,
                        () -> {
                            try {
                                client.logs().delete(name);
                                return true;
                            } catch (IllegalArgumentException _) { // or has deleted it
                                return false;
                            }
                        });
    }

    /// What a fault does with a log of its own.
    interface Use {
        void run(NamedLog log, TortureNode leader) throws IOException, InterruptedException;
    }

    /// Creates the log `name`, runs `use` when it has had one leader for `steady`, and deletes it.
    void withLog(String name, Duration steady, Use use) throws IOException, InterruptedException {
        NamedLog log = create(name);
        try {
            use.run(log, steadyLeader(name, steady));
        } finally {
            delete(name);
        }
    }

    private TortureNode steadyLeader(String name, Duration steady) {
        Wait wait = patience.begin();
        do {
            String leader = client.logs().describe(name).getLeader();
            if (!leader.isEmpty()
                    && !Deadline.after(steady)
                            .poll(
                                    Duration.ofMillis(LIST_PAUSE_MILLIS),
                                    () ->
                                            !client.logs()
                                                    .describe(name)
                                                    .getLeader()
                                                    .equals(leader))) {
                return cluster.voter(leader);
            }
        } while (wait.pause(RETRY));
        throw new IllegalStateException(name + " keeps no leader");
    }

    /// Sets an age of retention that no record of a run reaches.
    void retainFor(String name, int days) {
        long millis = Duration.ofDays(days).toMillis();
        var _ = client.logs().configure(name, Retention.newBuilder().setAgeMillis(millis).build());
    }

    /// All logs; none if the cluster does not answer.
    List<LogInfo> list() {
        try {
            return client.logs().list().getLogsList();
        } catch (CommitLogException _) {
            return List.of();
        }
    }

    /// Waits until the list of all logs meets `condition`. Describes the logs otherwise, and first
    /// those that are not whole.
    Optional<String> await(Predicate<List<LogInfo>> condition) throws InterruptedException {
        Wait wait = patience.begin();
        for (List<LogInfo> all = list(); !condition.test(all); all = list()) {
            wait.reach("led: " + all.stream().filter(log -> !log.getLeader().isEmpty()).count());
            wait.reach("whole: " + all.stream().filter(PartitionOperator::isWhole).count());
            if (wait.hasPassed()) {
                return Optional.of(describe(all));
            }
            Thread.sleep(Math.max(LIST_PAUSE_MILLIS, all.size())); // a long list is a load, too
        }
        return Optional.empty();
    }

    private static String describe(List<LogInfo> all) {
        long broken = all.stream().filter(log -> !isWhole(log)).count();
        List<LogInfo> shown =
                all.stream()
                        .sorted(Comparator.comparing(PartitionOperator::isWhole))
                        .limit(DESCRIBED)
                        .toList();
        return "%s of %s logs lack a leader or a replica in sync: %s"
                .formatted(broken, all.size(), shown.toString().replaceAll("\\s+", " "));
    }

    /// Whether `log` has a leader and three replicas that vote.
    static boolean isWhole(LogInfo log) {
        return !log.getLeader().isEmpty()
                && log.getCopiesCount() == 3
                && log.getCopiesList().stream()
                        .allMatch(copy ->
                                copy.getRole() == CopyInfo.Role.ROLE_VOTER
                                        && copy.getProblem().isEmpty());
    }

    /// The nodes that have a replica of `log`.
    static List<String> nodes(LogInfo log) {
        return log.getCopiesList().stream().map(CopyInfo::getNode).sorted().toList();
    }

    static List<Message> readAll(NamedLog log, Patience patience) throws InterruptedException {
        long end = log.offsets().next();
        List<Message> all = new ArrayList<>();
        try (MessageConsumer consumer = log.consumer(0)) {
            while (all.size() < end) {
                all.add(next(consumer, patience));
            }
        }
        return all;
    }

    /// Saves the position of [#READER] after the first record of `log`, and returns it.
    long savePosition(NamedLog log) throws InterruptedException {
        try (MessageConsumer consumer = log.consumer(READER)) {
            if (consumer.position() == 0) {
                var _ = next(consumer, patience);
                consumer.save();
            }
            return consumer.position();
        }
    }

    private static Message next(MessageConsumer consumer, Patience patience)
            throws InterruptedException {
        return patience.of(Patience.FAILOVER)
                .next(consumer::poll)
                .orElseThrow(() -> new LogUnavailableException("no record comes"))
                .message();
    }

    /// A call of the client library.
    interface Call<T> {
        T make() throws InterruptedException;
    }

    /// Retries `call`, which is about the log `name`, for longer than any episode takes.
    <T> T insist(String name, Call<T> call) throws InterruptedException {
        Deadline deadline = Deadline.after(Patience.CLIENT_TIMEOUT);
        while (true) {
            try {
                return call.make();
            } catch (LogUnavailableException
                    | OutcomeUnknownException
                    | IllegalStateException failure) { // the first log needs all nodes
                history.note("%s: %s".formatted(name, failure.getMessage()));
                if (!deadline.pause(RETRY)) {
                    throw failure;
                }
            }
        }
    }
}
