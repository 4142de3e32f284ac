package proglog.consensus.jraft;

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
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotResponse;
import com.alipay.sofa.jraft.rpc.RpcResponseClosureAdapter;
import com.alipay.sofa.jraft.util.Endpoint;
import com.google.protobuf.Message;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import proglog.consensus.PeerChannel;
import proglog.consensus.PeerNetwork;

/// JRaft's client for calls to other nodes. Thread-safe.
final class PeerRpcClient implements RpcClient {

    private static final long SWEEP_MILLIS = 100;

    private final Map<Endpoint, PeerClient> peers = new ConcurrentHashMap<>();
    private final Map<Endpoint, CommitNotices> notices = new ConcurrentHashMap<>();
    private final FollowerProgress progress = new FollowerProgress();
    private final Set<Endpoint> shunned = ConcurrentHashMap.newKeySet();
    private final Runnable stopSweeping =
            SharedTimer.every(Duration.ofMillis(SWEEP_MILLIS), this::sweep);
    private volatile Optional<PeerNetwork> network = Optional.empty(); // set once, by init
    private volatile Optional<GroupResources> resources = Optional.empty(); // the same
    private volatile Optional<RaftLog> log = Optional.empty(); // the same
    private volatile boolean isShared; // the same
    private volatile Isolation isolation = Isolation.NONE; // set once, by init
    private volatile Optional<ReplicatorGroup> replicators = Optional.empty(); // set once

    @Override
    public boolean init(RpcOptions options) {
        network = Optional.of(((JRaftOptions) options).network());
        resources = Optional.of(((JRaftOptions) options).resources());
        log = Optional.of(((JRaftOptions) options).log());
        isShared = ((JRaftOptions) options).resources().isShared();
        isolation = ((JRaftOptions) options).isolation();
        return true;
    }

    private void sweep() {
        long now = System.nanoTime();
        peers.forEach((endpoint, peer) -> {
            peer.expire(now);
            if (isShared && peer.isWorthARetry(now)) {
                Thread.ofVirtual().name("raft-retry").start(() -> retry(endpoint));
            }
        });
    }

    private void retry(Endpoint endpoint) {
        replicators
                .map(group -> group.getReplicator(new PeerId(endpoint, 0)))
                .ifPresent(ReplicatorPause::end);
    }

    @Override
    public void registerConnectEventListener(ReplicatorGroup group) {
        replicators = Optional.of(group);
    }

    /// The index of the next entry for the node at `peer`, if this node is the leader; 0 until that
    /// node has responded.
    long nextIndex(PeerId peer) {
        return replicators
                .map(group -> group.getReplicator(peer))
                .map(Replicator::getNextIndex)
                .orElse(0L);
    }

    /// Whether a reachable follower that is making progress lacks the entry at `index`.
    ///
    /// @param isSending whether a follower has fetched a part of a snapshot lately
    boolean isAnyCatchingUp(long index, BooleanSupplier isSending) {
        long now = System.nanoTime();
        return peers.entrySet().stream()
                .filter(peer -> peer.getValue().isConnected())
                .map(peer -> new PeerId(peer.getKey(), 0))
                .filter(peer -> replicators.filter(group -> group.contains(peer)).isPresent())
                .anyMatch(peer ->
                        progress.lacks(
                                peer.getEndpoint().toString(),
                                index,
                                nextIndex(peer),
                                isSending,
                                now));
    }

    /// How long a follower that matches `isMeant` may store nothing: see
    /// [PeerClient#patienceNanos].
    Duration patience(Predicate<Endpoint> isMeant, long fetchedNanos) {
        return Duration.ofNanos(
                peers.entrySet().stream()
                        .filter(peer -> isMeant.test(peer.getKey()))
                        .mapToLong(peer -> peer.getValue().patienceNanos(fetchedNanos))
                        .max()
                        .orElse(0));
    }

    /// Fails all calls to `peer` until `end` is done.
    void shun(PeerId peer, CompletableFuture<?> end) {
        shunned.add(peer.getEndpoint());
        var _ = end.whenComplete((_, _) -> shunned.remove(peer.getEndpoint()));
    }

    private PeerClient peer(Endpoint endpoint) {
        return peers.computeIfAbsent(
                endpoint,
                to -> {
                    PeerChannel channel = network.orElseThrow().channel(to.toString());
                    // A new leader does not retry followers that it could not reach.
                    channel.onConnected(
                            () -> Thread.ofVirtual().name("raft-replicator").start(() -> wake(to)));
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

    private void wake(Endpoint endpoint) {
        replicators.ifPresent(group -> group.checkReplicator(new PeerId(endpoint, 0), true));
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
        CompletableFuture<Object> answer = new CompletableFuture<>();
        invokeAsync(
                endpoint,
                request,
                context,
                (result, failure) -> {
                    if (failure == null) {
                        answer.complete(result);
                    } else {
                        answer.completeExceptionally(failure);
                    }
                },
                timeoutMillis);
        try {
            return answer.get(timeoutMillis + 2 * SWEEP_MILLIS, TimeUnit.MILLISECONDS);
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
        if (!isolation.sends((Message) request) || shunned.contains(endpoint)) {
            CallResult.failed(new RemotingException("this node does not call " + endpoint))
                    .passOn(callback);
            return;
        }
        InvokeCallback answer =
                request instanceof InstallSnapshotRequest offer
                        ? noting(endpoint.toString(), offer, callback)
                        : callback;
        if (isShared && RpcFrame.hasEntries((Message) request)) {
            answer = notices(endpoint).counting(answer);
        }
        peer(endpoint)
                .send(
                        Fingerprint.addTo((Message) request, log.orElseThrow()),
                        answer,
                        timeoutMillis);
    }

    /// Tells the followers of a shared group the commit index, without waiting.
    void sendCommitIndex() {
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

    private InvokeCallback noting(
            String follower, InstallSnapshotRequest offer, InvokeCallback callback) {
        progress.offered(follower, offer.getMeta().getLastIncludedIndex());
        return new InvokeCallback() {
            @Override
            public void complete(Object result, Throwable failure) {
                boolean isInstalled =
                        result instanceof InstallSnapshotResponse answer && answer.getSuccess();
                progress.answered(follower, isInstalled, System.nanoTime());
                callback.complete(result, failure);
            }

            @Override
            public Executor executor() {
                return callback.executor();
            }
        };
    }

    @Override
    public void shutdown() {
        stopSweeping.run();
        peers.values().forEach(peer -> peer.cancelAll("this node is stopping"));
    }
}
