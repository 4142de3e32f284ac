package proglog.topics.decisions;

import static proglog.topics.decisions.Timeline.SECOND;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/// What a [SimulatedRaft] does as the leader of one term. It has one request in flight to each
/// follower, with all entries that the follower lacks.
final class SimulatedLeader {

    private static final long LEASE = SimulatedRaft.ELECTION_TIMEOUT * 9 / 10;
    private static final int MAX_LAG = 16;

    private static final class Follower {
        private int match;
        private int commit;
        private long busyUntil;
        private long confirmedNanos = -1; // when the last request with a response was sent
    }

    private record Read(long nanos, LogEntry commit, Consumer<Optional<LogEntry>> respond) {}

    private final SimulatedRaft raft;
    private final SimulatedCluster cluster;
    private final SimulatedProcess process;
    private final long term;
    private final long electedNanos;
    private final Follower[] followers;
    private final Deque<Read> reads = new ArrayDeque<>();
    private int learner; // as a set, like the next
    private int successor;
    private int configurationIndex; // no change begins before it is committed
    private long progressNanos;
    private boolean isStalled;
    private Optional<String> obstacle = Optional.empty();
    private boolean hasEnded;

    SimulatedLeader(SimulatedRaft raft) {
        this.raft = raft;
        this.process = raft.process;
        this.cluster = process.cluster;
        this.term = raft.files.term;
        this.electedNanos = raft.now();
        this.configurationIndex = raft.last().index + 1;
        this.followers = new Follower[cluster.nodes.size()];
        Arrays.setAll(followers, _ -> new Follower());
    }

    void end() {
        hasEnded = true;
        setStalled(false);
        while (!reads.isEmpty()) {
            reads.remove().respond.accept(Optional.empty());
        }
        raft.notifyWaiters();
    }

    /// Appends an entry with so many records. A full disk makes the leader yield instead.
    void propose(int records) {
        if (records > 0 && process.node.disk.isFull) {
            handOver();
        } else if (obstacle.isEmpty()) {
            append(raft.last().then(term, records));
        }
    }

    // The followers may have an entry before the leader's own disk does.
    void append(LogEntry entry) {
        if (raft.committed().index == raft.last().index || raft.last().term < term) {
            progressNanos = raft.now();
        }
        raft.extend(entry);
        replicate(false);
        Runnable stored =
                () -> {
                    if (!hasEnded && entry.index > raft.files.log.index) {
                        raft.files.log = entry;
                        advance();
                    }
                };
        long sync = cluster.random.nextLong(10 * Timeline.MILLISECOND);
        process.raft.run(CpuBudget.STORE, () -> process.cpu.after(sync, stored));
    }

    void replicate(boolean isHeartbeat) {
        cluster.forEach(
                (raft.last().members() | learner) & ~raft.self(), peer -> send(peer, isHeartbeat));
    }

    private void send(int peer, boolean isHeartbeat) {
        Follower follower = followers[peer];
        LogEntry log = raft.last();
        LogEntry commit = raft.committed();
        long sent = raft.now();
        boolean isDue =
                isHeartbeat
                        || follower.match < log.index
                        || follower.commit < commit.index
                        || (!reads.isEmpty() && reads.getLast().nanos > follower.confirmedNanos);
        if (hasEnded || !isDue || sent < follower.busyUntil) {
            return;
        }
        boolean isUp = cluster.nodes.get(peer).process() != null;
        follower.busyUntil = isUp ? sent + process.peer(peer).timeout(sent) : 0;
        raft.call(
                peer,
                other -> other.append(process.index, term, log, commit),
                reply -> {
                    if (raft.accepts(reply) && !hasEnded) {
                        follower.busyUntil = 0;
                        follower.confirmedNanos = sent;
                        if (reply.isGranted()) {
                            progressNanos = log.index > follower.match ? raft.now() : progressNanos;
                            follower.match = log.index;
                            follower.commit = commit.index;
                        }
                        advance();
                        if (reply.isGranted()
                                && ((raft.last().members() | learner) & 1 << peer) != 0) {
                            send(peer, false);
                        }
                    }
                });
    }

    private int with(IntPredicate isIn) {
        int nodes = 0;
        for (int peer = 0; peer < followers.length; peer++) {
            nodes |= peer != process.index && isIn.test(peer) ? 1 << peer : 0;
        }
        return nodes;
    }

    private void advance() {
        LogEntry last = raft.last();
        for (LogEntry entry = last;
                entry.term == term && entry.index > raft.committed().index;
                entry = entry.at(entry.index - 1)) {
            int index = entry.index;
            int own = raft.files.log.index >= index ? raft.self() : 0;
            if (last.isMajority(own | with(peer -> followers[peer].match >= index))) {
                commit(entry);
            }
        }
        while (!reads.isEmpty() && isConfirmed(reads.getFirst().nanos)) {
            Read read = reads.remove();
            read.respond.accept(Optional.of(read.commit));
        }
        raft.notifyWaiters();
    }

    private void commit(LogEntry entry) {
        cluster.safety.committed(raft, entry);
        progressNanos = raft.now();
        obstacle = Optional.empty();
        setStalled(false);
        if (raft.last().isJoint() && entry.index >= configurationIndex) {
            configure(raft.last().voters);
        }
        raft.commit(entry);
        replicate(false);
        // Like JRaft. It was elected during the change that removes it.
        if ((raft.last().members() & raft.self()) == 0 && entry.index >= configurationIndex) {
            raft.tell(() -> "steps down, because it is no voter any more");
            raft.follow(term);
        }
    }

    private boolean isConfirmed(long nanos) {
        return raft.last()
                .isMajority(raft.self() | with(peer -> followers[peer].confirmedNanos >= nanos));
    }

    /// Responds with the last committed entry once a majority has confirmed this leader.
    void confirm(int reader, Consumer<Optional<LogEntry>> respond) {
        if (raft.committed().term != term || (raft.last().members() & reader) == 0) {
            respond.accept(Optional.empty());
        } else {
            reads.add(new Read(raft.now(), raft.committed(), respond));
            replicate(false);
            advance();
        }
    }

    /// Sends heartbeats, and runs the periodic checks.
    void beat() {
        checkQuorum(LEASE, Math.max(electedNanos, raft.wokeNanos()));
        if (!hasEnded) {
            replicate(true);
            watch();
        }
    }

    /// Steps down if no majority has responded within `silence`.
    void checkQuorum(long silence) {
        checkQuorum(silence, electedNanos);
    }

    private void checkQuorum(long silence, long earliest) {
        long now = raft.now();
        IntPredicate isAlive =
                peer ->
                        now - Math.max(earliest, followers[peer].confirmedNanos)
                                <= silence + process.peer(peer).patience(now);
        if (!raft.last().isMajority(raft.self() | with(isAlive))) {
            raft.tell(() -> "steps down without a majority");
            raft.use();
            raft.follow(term);
        }
    }

    // Chapter 8's Watchdog, whose time passes slower while many leaders of the node are stalled.
    private void watch() {
        setStalled(raft.committed().index < raft.last().index);
        long stalled = (raft.now() - progressNanos) / Math.clamp(process.stalled, 1, 10);
        if (isStalled && stalled >= 30 * SECOND) {
            raft.fail("it leads but commits nothing");
        } else if (isStalled && stalled >= 3 * SECOND) {
            obstacle = Optional.of("it leads but commits nothing");
            handOver();
        }
    }

    private void setStalled(boolean is) {
        process.stalled += (is ? 1 : 0) - (isStalled ? 1 : 0);
        isStalled = is;
    }

    Optional<String> obstacle() {
        return obstacle;
    }

    boolean isIdle() {
        long now = raft.now();
        return reads.isEmpty()
                && !isChanging()
                && with(peer -> followers[peer].busyUntil > now) == 0;
    }

    // Changes of the voters and of the leader

    private boolean isChanging() {
        return learner != 0 || successor != 0 || raft.committed().index < configurationIndex;
    }

    /// Makes `voters` the voters. A new one first has to catch up. Like JRaft, it fails during
    /// another change even if it would change nothing.
    void changeVoters(int voters, Consumer<Boolean> then) {
        if (hasEnded || isChanging() || voters == 0 || voters == raft.last().voters) {
            then.accept(!hasEnded && !isChanging() && voters != 0);
            return;
        }
        int added = voters & ~raft.last().voters;
        int end = raft.last().index;
        cluster.forEach(added, peer -> followers[peer] = new Follower());
        learner = added;
        raft.use();
        replicate(false);
        raft.await(
                10 * SECOND + process.patience(added),
                () -> hasEnded || (added & ~with(peer -> followers[peer].match >= end)) == 0,
                hasCaughtUp -> {
                    learner = 0;
                    if (hasCaughtUp && !hasEnded) {
                        configure(voters);
                        raft.await(
                                3600 * SECOND,
                                () -> hasEnded || !isChanging(),
                                isDone -> then.accept(isDone && !hasEnded));
                    } else {
                        then.accept(false);
                    }
                });
    }

    private void configure(int voters) {
        LogEntry entry = raft.last().thenVoters(term, voters);
        raft.tell(() ->
                "appends the %s voters %s"
                        .formatted(entry.isJoint() ? "joint" : "new", cluster.names(voters)));
        configurationIndex = entry.index;
        append(entry);
    }

    boolean keepsUp(int peer) {
        return (raft.last().voters & 1 << peer) != 0
                && followers[peer].match > 0
                && raft.last().index - followers[peer].match <= MAX_LAG;
    }

    private void handOver() {
        IntStream.range(0, followers.length)
                .filter(this::keepsUp)
                .boxed()
                .max(Comparator.comparingLong(peer -> followers[peer].confirmedNanos))
                .ifPresent(peer -> transfer(peer, _ -> {}));
    }

    /// Stops leading, and makes `peer` a candidate once it has all entries. If that has no effect
    /// within the election timeout, this member leads again.
    void transfer(int peer, Consumer<Boolean> then) {
        if (isChanging()) {
            then.accept(false);
            return;
        }
        successor = 1 << peer;
        raft.use();
        raft.showLeading(false);
        raft.await(
                SimulatedRaft.ELECTION_TIMEOUT,
                () -> hasEnded || followers[peer].match == raft.last().index,
                isReady -> {
                    if (isReady && !hasEnded) {
                        raft.call(
                                peer,
                                other -> {
                                    other.standForElection(term);
                                    return true;
                                },
                                _ -> {});
                    }
                });
        raft.await(
                SimulatedRaft.ELECTION_TIMEOUT,
                () -> raft.knowsLeaderAfter(term),
                isDone -> {
                    if (!hasEnded) {
                        successor = 0;
                        raft.showLeading(true);
                    }
                    then.accept(isDone);
                });
    }
}
