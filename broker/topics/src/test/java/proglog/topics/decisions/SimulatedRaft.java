package proglog.topics.decisions;

import static proglog.topics.decisions.Timeline.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import proglog.topics.catalogue.Assignments;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaReport;

/// An open replica's member of its Raft group, with the timers of `JRaftGroups`: pre-votes, joint
/// configurations, barriers and quiescence. [SimulatedLeader] has what only a leader does.
final class SimulatedRaft {

    static final long ELECTION_TIMEOUT = 8 * SECOND;

    private static final int NO_LEADER = -1;

    private record Waiter(BooleanSupplier condition, Consumer<Boolean> then) {}

    final SimulatedProcess process;
    final SimulatedDisk.Directory files;
    final long id;
    final int generation;
    final String group;

    private final SimulatedCluster cluster;
    private final List<Waiter> waiters = new ArrayList<>();
    private @Nullable SimulatedLeader leading;
    private LogEntry last; // a leader's disk may lag behind it
    private LogEntry committed = LogEntry.NONE;
    private boolean isCandidate;
    private int leader = NO_LEADER;
    private long leaderTerm; // in which it last knew a leader
    private long contactNanos;
    private long usedNanos;
    private long wokeNanos = Long.MIN_VALUE;
    private long quiescentSince;
    private int timer; // a timer with another number is cancelled
    private int ballot; // the same for votes
    private int votes;
    private int barriers;
    private boolean isQuiescent;
    private boolean isBlocked; // by a full disk
    private boolean isClosed;
    private boolean hasFailed;

    SimulatedRaft(
            SimulatedProcess process, PartitionEntry partition, SimulatedDisk.Directory files) {
        this.process = process;
        this.cluster = process.cluster;
        this.files = files;
        this.id = partition.getId();
        this.group = Assignments.group(partition);
        this.generation = partition.getGeneration();
        this.last = files.log;
    }

    void start() {
        usedNanos = now();
        contactNanos = now();
        process.awake++;
        restartTimer();
        if (last.members() == self()) {
            stand();
        }
    }

    long now() {
        return cluster.time.now();
    }

    /// This node as a set of nodes.
    int self() {
        return 1 << process.index;
    }

    LogEntry last() {
        return last;
    }

    LogEntry committed() {
        return committed;
    }

    long wokeNanos() {
        return wokeNanos;
    }

    /// Its role as the leader, unless it hands that over.
    Optional<SimulatedLeader> leading() {
        return Optional.ofNullable(leader == process.index ? leading : null);
    }

    boolean isOver() {
        return isClosed || hasFailed;
    }

    void tell(Supplier<String> text) {
        cluster.story.tell(id, () -> process.name + " " + text.get());
    }

    // Messages

    /// Calls the member on the node `peer`. A response that comes after the timeout costs CPU time,
    /// too, but is dropped.
    <T> void call(int peer, Function<SimulatedRaft, T> request, Consumer<T> response) {
        call(peer, (other, respond) -> respond.accept(request.apply(other)), response);
    }

    private interface Request<T> {
        void handle(SimulatedRaft other, Consumer<T> respond);
    }

    private <T> void call(int peer, Request<T> request, Consumer<T> response) {
        SimulatedProcess other = cluster.nodes.get(peer).process();
        if (other == null) {
            return;
        }
        long sent = now();
        long deadline = sent + process.peer(peer).timeout(sent);
        Consumer<T> receive =
                result -> {
                    if (now() <= deadline && !isOver()) {
                        response.accept(result);
                    }
                };
        Consumer<T> respond =
                result ->
                        cluster.network.respond(
                                other,
                                process,
                                () -> {
                                    process.peer(peer).add(Math.min(now(), deadline) - sent, now());
                                    process.raft.run(
                                            CpuBudget.MESSAGE, () -> receive.accept(result));
                                });
        Runnable handle =
                () ->
                        other.member(id)
                                .filter(member -> member.group.equals(group) && !member.isOver())
                                .ifPresent(member -> request.handle(member, respond));
        cluster.network.send(process, other, () -> other.raft.run(CpuBudget.MESSAGE, handle));
    }

    /// Tells `then` whether `condition` has come true before the timeout and the member's end.
    void await(long timeout, BooleanSupplier condition, Consumer<Boolean> then) {
        Waiter waiter = new Waiter(condition, then);
        waiters.add(waiter);
        process.cpu.after(
                timeout,
                () -> {
                    if (waiters.remove(waiter)) {
                        then.accept(false);
                    }
                });
        notifyWaiters();
    }

    void notifyWaiters() {
        if (!waiters.isEmpty()) {
            for (Waiter waiter : List.copyOf(waiters)) {
                if ((isOver() || waiter.condition.getAsBoolean()) && waiters.remove(waiter)) {
                    waiter.then.accept(!isOver());
                }
            }
        }
    }

    // Timers and quiescence

    private void restartTimer() {
        int own = ++timer;
        long period =
                leading != null
                        ? ELECTION_TIMEOUT / 5
                        : ELECTION_TIMEOUT + cluster.random.nextLong(ELECTION_TIMEOUT / 2);
        process.cpu.after(
                period,
                () -> {
                    if (own == timer) {
                        restartTimer();
                        onTimer();
                    }
                });
    }

    private void onTimer() {
        if (leading != null) {
            leading.beat();
        } else if (now() - Math.max(contactNanos, wokeNanos) >= ELECTION_TIMEOUT) {
            isCandidate = false;
            know(NO_LEADER);
            canvass(true);
        }
    }

    /// Stops the timers, if nothing has happened for `idle` and nothing is in flight.
    boolean quiesce(long idle) {
        if (!isQuiescent
                && now() - usedNanos >= idle
                && leader != NO_LEADER
                && !isOver()
                && obstacle().isEmpty()
                && barriers == 0
                && committed.index == last.index
                && (leading == null || leading.isIdle())) {
            isQuiescent = true;
            quiescentSince = now();
            process.awake--;
            timer++;
            tell(() -> "is quiescent");
        }
        return isQuiescent;
    }

    /// For how long it has been quiescent.
    long quiescentNanos() {
        return isQuiescent ? now() - quiescentSince : 0;
    }

    boolean isQuiescent() {
        return isQuiescent;
    }

    void wake() {
        if (isQuiescent && !isOver()) {
            isQuiescent = false;
            wokeNanos = now();
            process.awake++;
            tell(() -> "wakes");
            restartTimer();
            process.feed(new NodeEvent.RaftChanged(id));
            if (leading != null) {
                leading.replicate(true);
            }
        }
    }

    void use() {
        usedNanos = now();
        wake();
    }

    // Elections

    /// Makes it a candidate without a pre-vote, unless it leads, has no vote or is past `term`.
    void standForElection(long term) {
        if (leading == null && files.term == term && !isOver() && obstacle().isEmpty()) {
            stand();
        }
    }

    /// Makes it the leader of term 1 without a vote, if it is still as blank as it was born.
    void leadFirstTerm() {
        if (files.term == 1 && last.index == 0 && leading == null && leader == NO_LEADER) {
            tell(() -> "is born as the leader");
            cluster.safety.isBorn(this);
            use();
            lead();
        }
    }

    private void stand() {
        if ((last.members() & self()) != 0) {
            use();
            follow(files.term + 1);
            isCandidate = true;
            tell(() -> "is a candidate in term " + files.term);
            vote(process.index);
            canvass(false);
        }
    }

    private void canvass(boolean isPreVote) {
        if ((last.members() & self()) == 0) {
            return;
        }
        int own = ++ballot;
        long term = files.term + (isPreVote ? 1 : 0);
        LogEntry log = last;
        votes = 0;
        cluster.forEach(
                last.members() & ~self(),
                peer ->
                        call(
                                peer,
                                other ->
                                        new Reply(
                                                isPreVote
                                                        ? other.grantsPreVote(term, log)
                                                        : other.grantsVote(
                                                                process.index, term, log),
                                                other.files.term),
                                reply -> {
                                    if (accepts(reply) && reply.isGranted && own == ballot) {
                                        count(1 << peer, isPreVote);
                                    }
                                }));
        count(self(), isPreVote);
    }

    /// A response, with the term of the member that has sent it.
    record Reply(boolean isGranted, long term) {}

    /// Follows a later term, and returns whether `reply` has none.
    boolean accepts(Reply reply) {
        boolean isLater = reply.term > files.term;
        if (isLater) {
            use();
            follow(reply.term);
        }
        return !isLater;
    }

    private void count(int voter, boolean isPreVote) {
        votes |= voter;
        if (last.isMajority(votes) && isPreVote) {
            stand();
        } else if (last.isMajority(votes) && isCandidate) {
            lead();
        }
    }

    private boolean grantsPreVote(long term, LogEntry log) {
        if (isQuiescent || wokeNanos > now() - 2 * SECOND) {
            leading().ifPresent(_ -> use());
            return false;
        }
        use();
        boolean hasLeader =
                leading != null || (leader != NO_LEADER && now() - contactNanos < ELECTION_TIMEOUT);
        return !hasLeader && term >= files.term && log.isAtLeast(last);
    }

    private boolean grantsVote(int candidate, long term, LogEntry log) {
        use();
        if (term > files.term) {
            follow(term);
        }
        if (term == files.term && files.vote == SimulatedDisk.NO_VOTE && log.isAtLeast(last)) {
            vote(candidate);
        }
        return term == files.term && files.vote == candidate;
    }

    private void vote(int candidate) {
        tell(() -> "votes for %s in term %s".formatted(cluster.name(candidate), files.term));
        process.raft.run(CpuBudget.STORE, () -> {});
        files.vote = candidate;
        files.lacksVote = false;
        cluster.safety.voted(this, candidate);
    }

    private void lead() {
        isCandidate = false;
        ballot++;
        cluster.safety.leads(this);
        SimulatedLeader role = new SimulatedLeader(this);
        leading = role;
        restartTimer();
        know(process.index);
        role.append(last.then(files.term, 0));
    }

    /// Becomes a follower in `term` that knows no leader.
    void follow(long term) {
        SimulatedLeader was = leading;
        leading = null;
        isCandidate = false;
        ballot++;
        know(NO_LEADER);
        if (term > files.term) {
            files.term = term;
            files.vote = SimulatedDisk.NO_VOTE;
            files.lacksVote = false;
        }
        contactNanos = now();
        if (was != null) {
            files.log = isOver() ? files.log : last;
            was.end();
            restartTimer();
        }
    }

    /// Shows a leader that hands over as none, or shows it again.
    void showLeading(boolean isShown) {
        know(isShown ? process.index : NO_LEADER);
    }

    private void know(int node) {
        if (leader != node) {
            leader = node;
            leaderTerm = files.term;
            usedNanos = now();
            tell(() ->
                    node == NO_LEADER
                            ? "knows no leader"
                            : "knows the leader %s in term %s"
                                    .formatted(cluster.name(node), files.term));
            process.feed(new NodeEvent.RaftChanged(id));
            notifyWaiters();
        }
    }

    boolean knowsLeaderAfter(long term) {
        return leader != NO_LEADER && leaderTerm > term;
    }

    // The log

    /// A leader's log has grown to `entry`.
    void extend(LogEntry entry) {
        last = entry;
        use();
    }

    /// Takes over `log` from the leader `from`, or only hears its heartbeat.
    Reply append(int from, long term, LogEntry log, LogEntry commit) {
        if (term < files.term) {
            return new Reply(false, files.term);
        }
        if (term > files.term || isCandidate || leader != from) {
            use();
            follow(term);
            know(from);
        }
        contactNanos = now();
        boolean isNew = !last.contains(log);
        isBlocked = isNew && process.node.disk.isFull && log.records > last.records;
        if (isNew) {
            use();
        }
        if (isNew && !isBlocked) {
            last = log;
            files.log = log;
            process.raft.run(CpuBudget.STORE, () -> {});
        }
        if (!isBlocked) {
            commit(commit);
        }
        return new Reply(!isBlocked, term);
    }

    void commit(LogEntry entry) {
        if (entry.index > committed.index) {
            committed = entry;
            notifyWaiters();
        }
    }

    /// Whether it is a voter, and knows that this is committed.
    boolean hasVote() {
        return !last.isJoint()
                && (last.voters & self()) != 0
                && (last.index == 0 || (!committed.isJoint() && committed.voters == last.voters));
    }

    /// Tells `then` whether it has applied, within ten seconds, all that is committed now.
    void barrier(Consumer<Boolean> then) {
        int[] index = {Integer.MAX_VALUE};
        boolean[] hasEnded = {false};
        barriers++;
        await(
                10 * SECOND,
                () -> committed.index >= index[0],
                hasPassed -> {
                    barriers--;
                    hasEnded[0] = true;
                    then.accept(hasPassed);
                });
        askIndex(index, () -> hasEnded[0] || index[0] != Integer.MAX_VALUE, now());
    }

    // An attempt that fails is repeated after a pause, and one without a response after 2 s.
    private void askIndex(int[] index, BooleanSupplier isDone, long began) {
        if (isDone.getAsBoolean()) {
            return;
        }
        wake();
        boolean[] isRepeated = {false};
        Runnable repeat =
                () -> {
                    if (!isRepeated[0] && !isDone.getAsBoolean()) {
                        isRepeated[0] = true;
                        process.raft.run(CpuBudget.EVENT, () -> askIndex(index, isDone, began));
                    }
                };
        Consumer<Optional<LogEntry>> learn =
                commit -> {
                    if (commit.isPresent()) {
                        index[0] = Math.min(index[0], commit.get().index);
                        notifyWaiters();
                    } else {
                        long pause = Math.clamp((now() - began) / 4, SECOND / 50, SECOND / 5);
                        process.cpu.after(pause, repeat);
                    }
                };
        process.cpu.after(2 * SECOND, repeat);
        if (leader == NO_LEADER || leader == process.index) {
            confirm(self(), learn);
        } else {
            call(leader, (other, respond) -> other.confirm(self(), respond), learn);
        }
    }

    private void confirm(int reader, Consumer<Optional<LogEntry>> respond) {
        wake();
        leading()
                .ifPresentOrElse(
                        role -> role.confirm(reader, respond),
                        () -> respond.accept(Optional.empty()));
    }

    // What the driver sees

    private Optional<String> obstacle() {
        return isBlocked && process.node.disk.isFull
                ? Optional.of("the disk is full")
                : leading == null ? Optional.empty() : leading.obstacle();
    }

    ReplicaReport.Builder describe(ReplicaReport.Builder report) {
        return report.setIsOpen(true)
                .setIsQuiescent(isQuiescent)
                .setTerm(leaderTerm)
                .setLeads(leader == process.index)
                .setNext(files.log.records)
                .setLastIndex(files.log.index)
                .setProblem(obstacle().orElse(""));
    }

    RaftView view() {
        return new RaftView(
                describe(ReplicaReport.newBuilder()).build(),
                leader == NO_LEADER ? Optional.empty() : Optional.of(cluster.name(leader)),
                files.term,
                committed.records,
                cluster.members(last.voters),
                false);
    }

    /// Takes it out of service, as a failing disk or its watchdog does.
    void fail(String reason) {
        if (!isOver()) {
            tell(() -> "fails: " + reason);
            use();
            hasFailed = true;
            process.feed(new NodeEvent.RaftFailed(id, reason));
            end();
        }
    }

    void close() {
        isClosed = true;
        process.awake -= isQuiescent ? 0 : 1;
        end();
    }

    private void end() {
        follow(files.term);
        timer++;
        notifyWaiters();
    }
}
