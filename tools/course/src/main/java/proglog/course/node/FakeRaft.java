package proglog.course.node;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import proglog.Bytes;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;
import proglog.consensus.ClusterNode;
import proglog.consensus.Leadership;
import proglog.consensus.NotLeaderException;
import proglog.consensus.StateMachine;
import proglog.course.StubRaft;

/// Stands in for Raft on one node, and notes what the node asks of it. For many threads; the
/// cluster is the lock.
final class FakeRaft extends StubRaft {

    // Long enough for a node that does not wait for a change to go on too early.
    private static final long CHANGE_MILLIS = 30;

    private final FakeCluster cluster;
    private final ClusterNode self;
    private final @Nullable StateMachine<Long> machine;
    private final CompletableFuture<String> failure = new CompletableFuture<>();
    private volatile CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);
    private volatile CompletableFuture<Void> changeGate = CompletableFuture.completedFuture(null);
    volatile long barrierMillis; // how long a barrier takes
    volatile boolean isLagging; // so that no barrier ends
    volatile boolean isCutOff; // so that each barrier fails, although it knows a leader
    volatile Runnable beforeChange = () -> {};
    volatile Runnable beforeClose = () -> {};
    private int applied; // how many of the cluster's commands
    private long questions; // calls of leadership
    private boolean isChanging;
    private boolean isClosed;
    private @Nullable RuntimeException thrownAtClose;

    /// @param machine none for a check that appends nothing
    FakeRaft(FakeCluster cluster, ClusterNode self, @Nullable StateMachine<Long> machine) {
        this.cluster = cluster;
        this.self = self;
        this.machine = machine;
    }

    /// Commits no proposal until the result is completed.
    CompletableFuture<Void> holdProposals() {
        gate = new CompletableFuture<>();
        return gate;
    }

    /// Ends no change of the voters or of the leader until the result is completed.
    CompletableFuture<Void> holdChanges() {
        changeGate = new CompletableFuture<>();
        return changeGate;
    }

    @Override
    public CompletableFuture<Long> propose(long term, Bytes command) {
        if (!leadership().isSelf()) {
            return CompletableFuture.failedFuture(notLeader());
        }
        cluster.step(self.name() + " proposes a command");
        return gate.thenApply(_ -> commit(command));
    }

    private long commit(Bytes command) {
        synchronized (cluster) {
            if (isClosed) {
                throw new OutcomeUnknownException("Raft was closed during the append");
            }
            cluster.commit(command);
            return catchUp();
        }
    }

    /// Applies the commands that are missing here, and returns the last result.
    private long catchUp() {
        synchronized (cluster) {
            long result = -1;
            for (var all = cluster.commands(); machine != null && applied < all.size(); applied++) {
                result = machine.apply(applied + 1L, all.get(applied));
            }
            return result;
        }
    }

    @Override
    public CompletableFuture<Void> barrier() {
        if (cluster.leader().isEmpty()) {
            return CompletableFuture.failedFuture(new LogUnavailableException("no leader"));
        }
        if (isCutOff) {
            return CompletableFuture.failedFuture(new LogUnavailableException("no majority"));
        }
        if (isLagging) {
            return new CompletableFuture<>();
        }
        catchUp();
        return barrierMillis == 0
                ? CompletableFuture.completedFuture(null)
                : new CompletableFuture<Void>()
                        .completeOnTimeout(null, barrierMillis, MILLISECONDS);
    }

    @Override
    public CompletableFuture<Void> addVoter(ClusterNode node) {
        return change("addVoter", node.name(), () -> cluster.addVoter(node));
    }

    @Override
    public CompletableFuture<Void> removeVoter(String name) {
        return change("removeVoter", name, () -> cluster.removeVoter(name));
    }

    @Override
    public CompletableFuture<Void> transferLeadership(String name) {
        return change("transferLeadership", name, () -> cluster.elect(name));
    }

    private CompletableFuture<Void> change(String method, String name, Runnable effect) {
        String call = "%s calls %s(%s)".formatted(self.name(), method, name);
        beforeChange.run();
        synchronized (cluster) {
            if (!leadership().isSelf()) {
                cluster.step(call + ", but does not lead");
                return CompletableFuture.failedFuture(notLeader());
            }
            if (isChanging) {
                cluster.step(call + " while another change is pending");
                return CompletableFuture.failedFuture(
                        new LogUnavailableException("another change is pending"));
            }
            cluster.step(call);
            isChanging = true;
        }
        return changeGate.thenRunAsync(
                () -> finishChange(name, effect),
                CompletableFuture.delayedExecutor(CHANGE_MILLIS, MILLISECONDS));
    }

    private void finishChange(String name, Runnable effect) {
        synchronized (cluster) {
            isChanging = false;
            if (isClosed || !cluster.answers(name)) {
                String why = isClosed ? "Raft is closed" : name + " does not respond";
                cluster.step("that fails, because " + why);
                throw new LogUnavailableException(why);
            }
            effect.run();
        }
    }

    private NotLeaderException notLeader() {
        return new NotLeaderException(self.name(), cluster.leader());
    }

    @Override
    public Leadership leadership() {
        synchronized (cluster) {
            questions++;
            Optional<ClusterNode> leader = cluster.leader();
            return new Leadership(
                    cluster.term(), leader, !isClosed && leader.equals(Optional.of(self)));
        }
    }

    @Override
    public List<ClusterNode> nodes() {
        return cluster.voters();
    }

    // Like a real engine it tells of changes on a thread of its own, and until it is closed.
    @Override
    public Registration listen(Consumer<Leadership> listener) {
        Leadership first = leadership();
        listener.accept(first);
        return Thread.ofVirtual().name("listener").start(() -> tell(listener, first))::interrupt;
    }

    private void tell(Consumer<Leadership> listener, Leadership first) {
        Leadership told = first;
        while (!isClosed() && Deadline.never().pause(Duration.ofMillis(1))) {
            Leadership now = leadership();
            if (!now.equals(told)) {
                told = now;
                listener.accept(now);
            }
        }
    }

    @Override
    public CompletableFuture<String> failure() {
        return failure;
    }

    @Override
    public CompletableFuture<Void> snapshot() {
        return CompletableFuture.completedFuture(null);
    }

    /// Whether the node asks for the leadership within `time`.
    boolean isAskedWithin(Duration time) {
        long before = questions();
        return Deadline.after(time).poll(Duration.ofMillis(5), () -> questions() > before);
    }

    long questions() {
        synchronized (cluster) {
            return questions;
        }
    }

    boolean isClosed() {
        synchronized (cluster) {
            return isClosed;
        }
    }

    /// What the state machine threw while this was closing.
    @Nullable RuntimeException thrownAtClose() {
        synchronized (cluster) {
            return thrownAtClose;
        }
    }

    /// Applies commands to the last moment, as a real engine may.
    @Override
    public void close() {
        beforeClose.run();
        synchronized (cluster) {
            if (!isClosed) {
                isClosed = true;
                cluster.step(self.name() + " closes its Raft");
                try {
                    catchUp();
                } catch (RuntimeException thrown) {
                    thrownAtClose = thrown;
                }
            }
        }
    }
}
