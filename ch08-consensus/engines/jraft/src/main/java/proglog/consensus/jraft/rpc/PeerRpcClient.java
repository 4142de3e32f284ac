package proglog.consensus.jraft.rpc;

import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.Replicator;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.InvokeTimeoutException;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.InvokeContext;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcResponseClosureAdapter;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.ThreadId;
import com.google.protobuf.Message;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import proglog.consensus.PeerChannel;
import proglog.consensus.PeerNetwork;
import proglog.consensus.jraft.internals.ReplicatorPause;
import proglog.consensus.jraft.log.RaftLog;
import proglog.consensus.jraft.threads.GroupThreads;
import proglog.consensus.jraft.threads.Quiescence;
import proglog.consensus.jraft.threads.SharedTimer;

/// JRaft's client for calls to other nodes. Thread-safe.
public final class PeerRpcClient implements RpcClient {

    private static final long SWEEP_MILLIS = 100;

    private final Map<Endpoint, PeerClient> peers = new ConcurrentHashMap<>();
    private final Map<Endpoint, CommitNotices> notices = new ConcurrentHashMap<>();
    private final Set<Endpoint> blocked = ConcurrentHashMap.newKeySet();
    private final Set<Endpoint> missed = ConcurrentHashMap.newKeySet(); // reached while quiescent
    private volatile Runnable stopSweeping = () -> {}; // set once, by init
    private volatile Quiescence quiescence = new Quiescence(); // the same
    private volatile Optional<PeerNetwork> network = Optional.empty(); // set once, by init
    private volatile Optional<GroupResources> resources = Optional.empty(); // the same
    private volatile Optional<RaftLog> log = Optional.empty(); // the same
    private volatile boolean isShared; // the same
    private volatile Isolation isolation = Isolation.NONE; // set once, by init
    private volatile Optional<ReplicatorGroup> replicators = Optional.empty(); // set once

    @Override
    public boolean init(RpcOptions options) {
        JRaftOptions own = (JRaftOptions) options;
        network = Optional.of(own.network());
        resources = Optional.of(own.resources());
        log = Optional.of(own.log());
        isShared = own.resources().isShared();
        isolation = own.isolation();
        quiescence = own.quiescence();
        quiescence.require(() -> peers.values().stream().allMatch(PeerClient::isIdle));
        stopSweeping = quiescence.whileAwake(this::startSweeping);
        return true;
    }

    private void sweep() {
        long now = System.nanoTime();
        notices.values().forEach(CommitNotices::sweep);
        peers.forEach((endpoint, peer) -> {
            peer.expire(now);
            if (isShared && peer.isWorthARetry(now)) {
                Thread.ofVirtual().name("raft-retry").start(() -> retry(endpoint));
            }
            if (peer.progress().isReseeded()) {
                replicator(endpoint).ifPresent(ReplicatorPause::endIfEndless);
            }
        });
    }

    private void retry(Endpoint endpoint) {
        replicator(endpoint).ifPresent(ReplicatorPause::end);
    }

    private Optional<ThreadId> replicator(Endpoint follower) {
        return replicators.map(group -> group.getReplicator(new PeerId(follower, 0)));
    }

    @Override
    public void registerConnectEventListener(ReplicatorGroup group) {
        replicators = Optional.of(group);
    }

    private Runnable startSweeping() {
        return SharedTimer.every(Duration.ofMillis(SWEEP_MILLIS), this::sweep);
    }

    private void replicateTo(Endpoint follower) {
        replicators.ifPresent(group -> group.checkReplicator(new PeerId(follower, 0), true));
    }

    /// The index of the next entry for the node at `peer`, if this node is the leader; 0 until that
    /// node has responded.
    public long nextIndex(PeerId peer) {
        return replicator(peer.getEndpoint()).map(Replicator::getNextIndex).orElse(0L);
    }

    /// Whether a follower that catches up lacks the entry at `index`: see [FollowerProgress].
    ///
    /// @param lag the size of the entries from an index on
    public boolean isAnyCatchingUp(long index, LongUnaryOperator lag) {
        boolean isAny = false;
        for (Map.Entry<Endpoint, PeerClient> entry : peers.entrySet()) {
            PeerClient peer = entry.getValue();
            // It waits for a replicator that has opened a snapshot and is about to offer it.
            long next = nextIndex(new PeerId(entry.getKey(), 0));
            isAny |=
                    (replicator(entry.getKey()).isPresent() || peer.progress().isReseeded())
                            && !blocked.contains(entry.getKey())
                            && peer.lacks(index, next, lag);
        }
        return isAny;
    }

    /// How long a follower that matches `isMeant` may store nothing: see
    /// [PeerClient#patienceNanos].
    public Duration patience(Predicate<Endpoint> isMeant) {
        return Duration.ofNanos(
                peers.entrySet().stream()
                        .filter(peer -> isMeant.test(peer.getKey()))
                        .mapToLong(peer -> peer.getValue().patienceNanos())
                        .max()
                        .orElse(0));
    }

    /// Fails all calls to `peer` until `end` is done.
    public void failCallsTo(PeerId peer, CompletableFuture<?> end) {
        blocked.add(peer.getEndpoint());
        var _ = end.whenComplete((_, _) -> blocked.remove(peer.getEndpoint()));
    }

    private PeerClient peer(Endpoint endpoint) {
        return peers.computeIfAbsent(
                endpoint,
                to -> {
                    PeerChannel channel = network.orElseThrow().channel(to.toString());
                    // A new leader does not retry followers that it could not reach.
                    channel.onConnected(() -> reached(to));
                    return new PeerClient(channel, resources.orElseThrow().throttle(), sharing(to));
                });
    }

    private Optional<RpcStream.Sharing> sharing(Endpoint to) {
        String group = network.orElseThrow().clusterId();
        return resources
                .filter(GroupResources::isShared)
                .map(shared ->
                        listener ->
                                shared.control()
                                        .flatMap(streams ->
                                                streams.to(to.toString(), group, listener)));
    }

    // Until the leader's next check, a follower that has returned would get no entries.
    private void reached(Endpoint endpoint) {
        if (missed.add(endpoint)) {
            quiescence.onceAwake(() -> {
                missed.remove(endpoint);
                Thread.ofVirtual().name("raft-replicator").start(() -> replicateTo(endpoint));
            });
        }
    }

    @Override
    public boolean checkConnection(Endpoint endpoint) {
        return checkConnection(endpoint, false);
    }

    @Override
    public boolean checkConnection(Endpoint endpoint, boolean createIfAbsent) {
        // A shared group needs no ping before its first call: its node keeps the connections.
        return (createIfAbsent || isShared)
                ? peer(endpoint).connect()
                : peers.containsKey(endpoint) && peer(endpoint).isConnected();
    }

    @Override
    public void closeConnection(Endpoint endpoint) {
        PeerClient peer = peers.get(endpoint);
        if (peer != null) {
            peer.cancelAll("the connection was closed");
        }
    }

    @Override
    public Object invokeSync(
            Endpoint endpoint, Object request, InvokeContext context, long timeoutMillis)
            throws InterruptedException, RemotingException {
        // A candidate makes such a call before it requests a vote.
        if (!peer(endpoint).awaitConnected(Duration.ofMillis(isShared ? 0 : timeoutMillis))) {
            throw new RemotingException(endpoint + " cannot be reached");
        }
        CompletableFuture<Object> response = new CompletableFuture<>();
        invokeAsync(
                endpoint,
                request,
                context,
                (result, failure) -> {
                    if (failure == null) {
                        response.complete(result);
                    } else {
                        response.completeExceptionally(failure);
                    }
                },
                timeoutMillis);
        try {
            return response.get(timeoutMillis + 2 * SWEEP_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException late) {
            throw new InvokeTimeoutException(late);
        } catch (ExecutionException failure) {
            throw failure.getCause() instanceof RemotingException known
                    ? known
                    : new RemotingException(failure.getCause());
        }
    }

    @Override
    public void invokeAsync(
            Endpoint endpoint,
            Object request,
            InvokeContext context,
            InvokeCallback callback,
            long timeoutMillis) {
        if (!isolation.sends((Message) request) || blocked.contains(endpoint)) {
            CallResult.failed(new RemotingException("this node does not call " + endpoint))
                    .passOn(callback);
            return;
        }
        InvokeCallback onResponse =
                request instanceof InstallSnapshotRequest offer
                        ? SnapshotOffer.begin(offer, peer(endpoint).progress(), callback)
                        : callback;
        if (isShared && RpcFrame.hasEntries((Message) request)) {
            onResponse = notices(endpoint).counting(onResponse);
        }
        peer(endpoint)
                .send(
                        Fingerprint.addTo((Message) request, log.orElseThrow()),
                        onResponse,
                        timeoutMillis);
        quiescence.wake(); // the call needs its timeout
    }

    /// Tells the followers of a shared group the commit index, without waiting.
    public void sendCommitIndex() {
        peers.keySet().forEach(follower -> notices(follower).send());
    }

    private CommitNotices notices(Endpoint follower) {
        return notices.computeIfAbsent(
                follower,
                to ->
                        new CommitNotices(
                                () -> sendHeartbeat(new PeerId(to, 0)), GroupThreads.WORKERS));
    }

    private void sendHeartbeat(PeerId follower) {
        var ignored =
                new RpcResponseClosureAdapter<AppendEntriesResponse>() {
                    @Override
                    public void run(Status status) {}
                };
        replicators.ifPresent(group -> group.sendHeartbeat(follower, ignored));
    }

    @Override
    public void shutdown() {
        stopSweeping.run();
        peers.values().forEach(peer -> peer.cancelAll("this node is stopping"));
        peers.values().forEach(peer -> peer.progress().download().end());
    }
}
