package proglog.consensus.jraft.internals;

import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.State;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import com.alipay.sofa.jraft.rpc.RpcResponseClosure;
import com.alipay.sofa.jraft.storage.LogManager;
import com.alipay.sofa.jraft.util.RepeatedTimer;
import com.alipay.sofa.jraft.util.Utils;
import com.google.protobuf.Message;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.LogUnavailableException;
import proglog.consensus.jraft.threads.Quiescence;

/// JRaft's node, with bounded waits for its lock, and with the rules of [AppliedPrefix].
/// Thread-safe.
///
/// JRaft holds that lock while it stores a vote, and so for as long as the disk hangs.
public final class LockedNode extends NodeImpl {

    private static final Logger logger = LoggerFactory.getLogger(LockedNode.class);
    private static final long READ_MILLIS = 200;
    private static final long CHANGE_MILLIS = 5_000;
    private static final ScopedValue<Boolean> CONFIRMING_READ = ScopedValue.newInstance();
    private static final ScopedValue<Duration> ALLOWED_SILENCE = ScopedValue.newInstance();
    private static final ScopedValue<LongFunction<Optional<PeerId>>> DUE_VOTE =
            ScopedValue.newInstance();

    private final Quiescence quiescence;
    private final Optional<SharedQueues> queues;
    private final Function<PeerId, Duration> slowness;
    private final Set<Watch> watches = ConcurrentHashMap.newKeySet();
    private volatile Configuration voters = new Configuration(); // any thread may replace it

    private volatile boolean isStopping; // only ever becomes true
    private volatile AppliedPrefix applied = AppliedPrefix.NONE; // set once, by init

    /// Watches a node that is about to become a voter.
    public interface Watch {

        /// Whether `peer` is the watched node, and worth the wait. Any thread may ask.
        boolean vouchesFor(PeerId peer);
    }

    /// @param isShared whether `GroupThreads` do the work of the node's own threads
    /// @param slowness how much longer than usual a peer may take to respond
    public LockedNode(
            String group,
            PeerId self,
            boolean isShared,
            Quiescence quiescence,
            Function<PeerId, Duration> slowness) {
        super(group, self);
        this.quiescence = quiescence;
        this.slowness = slowness;
        this.queues = isShared ? Optional.of(new SharedQueues(this, quiescence)) : Optional.empty();
    }

    @Override
    public boolean init(NodeOptions options) {
        boolean hasStarted =
                QueueHook.with(queue -> queues.ifPresent(shared -> shared.adopt(queue)))
                        .where(Quiescence.OF_NEW_TIMERS, quiescence)
                        .call(() -> super.init(options));
        if (hasStarted) {
            applied = AppliedPrefix.of(this);
            var group = (ReplicatorGroup) PrivateMember.REPLICATORS.get(this);
            OfferRenewal.enable(group);
            PrivateMember.REPLICATORS.overrideResult(
                    this, PrivateMember.LAST_CONTACT, peer -> heardMillis(group, (PeerId) peer[0]));
            if (queues.isPresent()) { // JRaft's pool for the responses has a queue of 40 KiB
                PrivateMember.RESPONSE_POOL.set(getRpcService(), CallbackPool.SHARED);
            }
        }
        return hasStarted;
    }

    // A leader that has just woken has not asked its followers yet. A node that is slow as a whole
    // would make all its leaders step down. No read relies on this time.
    private long heardMillis(ReplicatorGroup group, PeerId peer) {
        long now = Utils.monotonicMs();
        if (watches.stream().anyMatch(watch -> watch.vouchesFor(peer))) {
            return now;
        }
        long heard = group.getLastRpcSendTimestamp(peer);
        long grace = slowness.apply(peer).toMillis();
        if (ALLOWED_SILENCE.isBound()) {
            boolean isSilent = now - heard > ALLOWED_SILENCE.get().toMillis() + grace;
            return isSilent ? now - 2L * getOptions().getElectionTimeoutMs() : now;
        }
        return Math.min(now, Math.max(quiescence.wokeMillis(), heard) + grace);
    }

    /// Runs JRaft's periodic check of the leader's majority now, with `silence` in place of the
    /// election timeout. It waits for the lock.
    public void checkQuorum(Duration silence) {
        ScopedValue.where(ALLOWED_SILENCE, silence)
                .run(() -> PrivateMember.CHECK_QUORUM.call(this));
    }

    /// The watches of nodes that are about to become voters. JRaft takes a node that one of them
    /// vouches for as responsive.
    public Set<Watch> watches() {
        return watches;
    }

    /// The index of the last entry that JRaft counts as applied. It does not need the lock.
    public long appliedIndex() {
        return applied.lastIndex().getAsLong();
    }

    /// The term of the entry at `index`; 0 if JRaft does not know it. It does not need the lock.
    public long termAt(long index) {
        return applied.terms().applyAsLong(index);
    }

    /// Proposes `task`, or fails its `result` if the node stops.
    public void apply(Task task, CompletableFuture<?> result) {
        try {
            apply(task);
        } catch (IllegalStateException _) {
            result.completeExceptionally(LogUnavailableException.closed());
        }
    }

    /// The voters; as they were last seen, if the lock is not free.
    public Configuration voters() {
        read(this::getCurrentConf).ifPresent(seen -> voters = seen);
        return voters;
    }

    /// What `reading` finds under the lock; empty if the lock is not free.
    <T> Optional<T> read(Supplier<T> reading) {
        return with(readLock, READ_MILLIS, reading);
    }

    /// Runs `reading` under the lock. Returns false if the lock is not free.
    public boolean tryRead(Runnable reading) {
        return read(
                        () -> {
                            reading.run();
                            return true;
                        })
                .isPresent();
    }

    /// The result of `change` under the lock; empty if the lock is not free within some seconds.
    public <T> Optional<T> change(Supplier<T> change) {
        return with(writeLock, CHANGE_MILLIS, change);
    }

    /// Runs `change` under the lock, if that is free now and the node follows a leader. Returns
    /// whether it has run.
    public boolean tryAsFollower(Runnable change) {
        if (!writeLock.tryLock()) {
            return false;
        }
        try {
            boolean follows = getNodeState() == State.STATE_FOLLOWER && getLeaderId() != null;
            if (follows) {
                change.run();
            }
            return follows;
        } finally {
            writeLock.unlock();
        }
    }

    /// Makes a follower in term 1 that has no entries the leader of that term, without votes, and
    /// runs `first` before any other proposal. It waits for the lock.
    public void leadFirstTerm(Runnable first) {
        writeLock.lock();
        try {
            if (getNodeState() == State.STATE_FOLLOWER
                    && (long) PrivateMember.TERM.get(this) == 1
                    && lastEntry().getIndex() == 0
                    && getLeaderId() == null
                    && getOptions().getInitialConf().contains(getServerId())) {
                ((RepeatedTimer) PrivateMember.ELECTION_TIMER.get(this)).stop();
                PrivateMember.ROLE.set(this, State.STATE_CANDIDATE);
                PrivateMember.BECOME_LEADER.call(this);
                first.run();
            }
        } finally {
            writeLock.unlock();
        }
    }

    private LogId lastEntry() {
        return ((LogManager) PrivateMember.LOG_MANAGER.get(this)).getLastLogId(false);
    }

    @Override
    public Message handleRequestVoteRequest(RequestVoteRequest request) {
        return ScopedValue.where(DUE_VOTE, term -> dueVote(request, term))
                .call(() -> super.handleRequestVoteRequest(request));
    }

    /// The candidate that this thread's node may vote for as it enters `term`, under its lock.
    public static Optional<PeerId> dueVote(long term) {
        return DUE_VOTE.isBound() ? DUE_VOTE.get().apply(term) : Optional.empty();
    }

    // Raft's rule for a vote in a new term. The last entry counts even if it is not on the disk
    // yet.
    private Optional<PeerId> dueVote(RequestVoteRequest request, long term) {
        LogId last = new LogId(request.getLastLogIndex(), request.getLastLogTerm());
        return request.getTerm() == term && last.compareTo(lastEntry()) >= 0
                ? Optional.ofNullable(PeerId.parsePeer(request.getServerId()))
                : Optional.empty();
    }

    @Override
    public void handleReadIndexRequest(
            ReadIndexRequest request, RpcResponseClosure<ReadIndexResponse> done) {
        ScopedValue.where(CONFIRMING_READ, true)
                .run(() -> super.handleReadIndexRequest(request, done));
    }

    @Override
    public @Nullable Message handleAppendEntriesRequest(
            AppendEntriesRequest request, RpcRequestClosure done) {
        return super.handleAppendEntriesRequest(applied.removeFrom(request), done);
    }

    @Override
    public @Nullable Message handleInstallSnapshot(
            InstallSnapshotRequest offer, RpcRequestClosure done) {
        // JRaft would fail a retry of the offer with a NullPointerException.
        Object snapshots = PrivateMember.SNAPSHOT_EXECUTOR.get(this);
        if ((boolean) PrivateMember.IS_LOADING_SNAPSHOT.get(snapshots)) {
            return ErrorResponse.newBuilder()
                    .setErrorCode(RaftError.EBUSY.getNumber())
                    .setErrorMsg("it is loading a snapshot")
                    .build();
        }
        return applied.exceeds(offer)
                ? InstallSnapshotResponse.newBuilder()
                        .setTerm(offer.getTerm())
                        .setSuccess(true)
                        .build()
                : super.handleInstallSnapshot(offer, done);
    }

    /// Whether a reader waits for the heartbeats that this thread sends.
    public static boolean isConfirmingRead() {
        return CONFIRMING_READ.isBound();
    }

    /// Shuts the node down, and waits for that until `timeout`. A node that is stuck is left
    /// behind, and gets no more requests.
    public void stop(Duration timeout) {
        Thread stopping = Thread.ofPlatform().daemon().name("raft-stop").start(this::stop);
        try {
            if (!stopping.join(timeout)) {
                logger.warn("Raft has not stopped within {} s", timeout.toSeconds());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        NodeManager.getInstance().remove(this);
        queues.ifPresent(SharedQueues::close);
    }

    // JRaft responds first, and releases its lock in the middle of the election that follows. If
    // the node stops at that moment, the election finds its client closed.
    @Override
    public @Nullable Message handleTimeoutNowRequest(
            TimeoutNowRequest request, RpcRequestClosure done) {
        try {
            return super.handleTimeoutNowRequest(request, done);
        } catch (IllegalStateException failure) {
            if (!isStopping) {
                throw failure;
            }
            return null;
        }
    }

    private void stop() {
        isStopping = true;
        shutdown(_ -> {});
        try {
            join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static <T> Optional<T> with(Lock lock, long millis, Supplier<T> action) {
        try {
            if (!lock.tryLock() && !lock.tryLock(millis, TimeUnit.MILLISECONDS)) {
                return Optional.empty();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
        try {
            return Optional.ofNullable(action.get());
        } finally {
            lock.unlock();
        }
    }
}
