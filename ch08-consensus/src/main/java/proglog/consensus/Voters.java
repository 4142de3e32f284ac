package proglog.consensus;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.CommitLogException;
import proglog.Deadline;
import proglog.background.BackgroundFailures;
import proglog.discovery.Member;
import proglog.discovery.Membership;
import proglog.discovery.MembershipEvent;

/// Keeps the voters in line with the membership: the leader adds members that join, and removes
/// members that leave.
///
/// Every node follows the membership, so that the next leader can continue.
public final class Voters implements AutoCloseable {

    private static final Logger logger = LoggerFactory.getLogger(Voters.class);
    private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(30);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final String self;
    private final Consensus<?> consensus;
    private final Predicate<ClusterNode> takesPart;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition signal = lock.newCondition();
    private final Map<String, ClusterNode> present = new TreeMap<>(); // guarded by lock
    private final Set<String> left = new HashSet<>(); // guarded by lock
    private final Set<String> failed = new HashSet<>(); // guarded by lock
    private final Set<String> loggedFailures = new HashSet<>(); // by the thread "voters"
    private boolean closed; // guarded by lock
    private boolean isDue = true; // whether a change may be needed; guarded by lock

    private Voters(String self, Consensus<?> consensus, Predicate<ClusterNode> takesPart) {
        this.self = self;
        this.consensus = consensus;
        this.takesPart = takesPart;
    }

    /// Follows `membership`, but adds a node only once it `takesPart`: it may have lost its disk,
    /// and may still count as its former self in Raft. That check may take a few seconds.
    static Voters start(
            Membership membership, Consensus<?> consensus, Predicate<ClusterNode> takesPart) {
        Voters voters = new Voters(membership.self().name(), consensus, takesPart);
        Membership.Registration members = membership.listen(voters::member);
        Consensus.Registration leaders = consensus.listen(_ -> voters.wakeUp());
        Consensus.Registration nodes = consensus.watchNodes(voters::wakeUp);
        Thread.ofVirtual()
                .name("voters")
                .start(() -> {
                    try (members;
                            leaders;
                            nodes) {
                        voters.run();
                    }
                });
        return voters;
    }

    private void member(MembershipEvent event) {
        String name = event.member().name();
        lock.lock();
        try {
            present.remove(name);
            left.remove(name);
            failed.remove(name);
            switch (event) {
                case MembershipEvent.Joined(Member member) ->
                        node(member).ifPresent(node -> present.put(name, node));
                case MembershipEvent.Left _ -> left.add(name);
                case MembershipEvent.Failed _ -> failed.add(name);
            }
        } finally {
            lock.unlock();
        }
        wakeUp();
    }

    private static Optional<ClusterNode> node(Member member) {
        String raft = member.tags().get(Member.RAFT);
        String rpc = member.tags().get(Member.RPC);
        return raft == null || rpc == null
                ? Optional.empty()
                : Optional.of(new ClusterNode(member.name(), raft, rpc));
    }

    private void wakeUp() {
        lock.lock();
        try {
            isDue = true;
            signal.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void run() {
        try {
            while (awaitWork()) {
                retryLater(!makeAll());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    // Tries each change once, so that one that fails blocks no other. Returns whether none is left.
    private boolean makeAll() {
        Set<VoterChange> tried = new HashSet<>();
        try {
            for (Optional<VoterChange> change = next(tried);
                    change.isPresent();
                    change = next(tried)) {
                tried.add(change.get());
                make(change.get());
            }
            return next(Set.of()).isEmpty();
        } catch (RuntimeException failure) {
            BackgroundFailures.report("voters", failure);
            return false;
        }
    }

    private boolean awaitWork() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (!isDue && !closed) {
                signal.await();
            }
            isDue = false;
            return !closed;
        } finally {
            lock.unlock();
        }
    }

    private void retryLater(boolean isNeeded) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            long nanos = isNeeded ? RETRY_NANOS : 0;
            while (nanos > 0 && !closed && !isDue) {
                nanos = signal.awaitNanos(nanos);
            }
            isDue |= isNeeded;
        } finally {
            lock.unlock();
        }
    }

    private Optional<VoterChange> next(Set<VoterChange> tried) {
        if (!consensus.leadership().isSelf()) {
            return Optional.empty();
        }
        List<ClusterNode> voters = consensus.nodes(); // without the lock, which listeners take
        lock.lock();
        try {
            return closed
                    ? Optional.empty()
                    : VoterChange.next(self, voters, present.values(), left, failed, tried);
        } finally {
            lock.unlock();
        }
    }

    private void make(VoterChange change) {
        if (change instanceof VoterChange.Add(ClusterNode node) && !takesPart.test(node)) {
            return; // it is tried again
        }
        try {
            if (change instanceof VoterChange.Remove(String name) && hasFailed(name)) {
                // A leader without a majority, if its Raft lets it stay, needs that vote back.
                Deadline.after(CHANGE_TIMEOUT).await(consensus.barrier());
                if (!hasFailed(name)) {
                    return;
                }
            }
            Deadline.after(CHANGE_TIMEOUT)
                    .await(
                            switch (change) {
                                case VoterChange.Add(ClusterNode node) -> consensus.addVoter(node);
                                case VoterChange.Remove(String name) -> consensus.removeVoter(name);
                            });
            loggedFailures.clear();
            logger.info("voters changed: {}", change);
        } catch (CommitLogException failure) {
            if (loggedFailures.add(change + ": " + failure.getMessage())) {
                logger.warn(
                        "voters not changed yet, {}: {}; retrying", change, failure.getMessage());
            }
        }
    }

    private boolean hasFailed(String name) {
        lock.lock();
        try {
            return failed.contains(name);
        } finally {
            lock.unlock();
        }
    }

    /// Stops. A change that has begun may still complete. Closing again does nothing.
    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            signal.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
