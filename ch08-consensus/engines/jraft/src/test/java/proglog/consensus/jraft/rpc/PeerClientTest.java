package proglog.consensus.jraft.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import com.alipay.sofa.jraft.util.ThreadId;
import com.google.protobuf.ByteString;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.consensus.PeerNetwork;
import proglog.consensus.TestCertificates;
import proglog.consensus.jraft.internals.ReplicatorPause;
import proglog.consensus.jraft.snapshots.Transfers;

final class PeerClientTest {

    private static final InstallSnapshotRequest SNAPSHOT =
            InstallSnapshotRequest.newBuilder()
                    .setGroupId("ours")
                    .setServerId("127.0.0.1:1")
                    .setPeerId("127.0.0.1:2")
                    .setTerm(1)
                    .setMeta(
                            SnapshotMeta.newBuilder()
                                    .setLastIncludedIndex(1)
                                    .setLastIncludedTerm(1))
                    .setUri("remote://127.0.0.1:1/1")
                    .build();

    private final List<String> ended = new CopyOnWriteArrayList<>();
    private PeerNetwork there;
    private PeerNetwork here;
    private PeerClient calls;

    @BeforeEach
    void connect(@TempDir Path folder) throws IOException {
        TestCertificates certificates = TestCertificates.make(folder);
        there = certificates.network("ours");
        here = certificates.network("ours");
        there.serve(silent());
        there.start(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));
        String address = "127.0.0.1:" + there.address().getPort();
        calls =
                new PeerClient(
                        here.channel(address),
                        new CatchUpThrottle(Long.MAX_VALUE, System.nanoTime()),
                        Optional.empty());
        assertThat(calls.awaitConnected(Duration.ofSeconds(30))).isTrue();
    }

    @AfterEach
    void disconnect() {
        here.close();
        there.close();
    }

    @Test
    void aSnapshotMayTakeAsLongAsTheConnectionLasts() {
        calls.send(SNAPSHOT, (_, _) -> ended.add("snapshot"), 1);
        ping();

        calls.expire(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(10));
        assertThat(ended).containsExactly("ping");

        calls.cancelAll("the node is gone");
        assertThat(ended).containsExactly("ping", "snapshot");
    }

    @Test
    void aLeaderKeepsAConnectionThatIsLateWhileTheFollowerFetches() {
        calls.send(SNAPSHOT, (_, _) -> ended.add("snapshot"), 1);
        long later = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        Transfers.fetched(calls.progress().offered(1, 100, later), 1, false, later);

        ping();
        calls.expire(later);
        assertThat(ended).containsExactly("ping");

        ping();
        calls.expire(later + TimeUnit.SECONDS.toNanos(5));
        assertThat(ended).containsExactly("ping", "ping", "snapshot");
    }

    @Test
    void aFollowerKeepsAConnectionThatIsLateWhileAPieceIsOnItsWay() {
        GetFileRequest piece =
                GetFileRequest.newBuilder()
                        .setReaderId(1)
                        .setFilename("state")
                        .setOffset(0)
                        .setCount(1)
                        .build();
        ping();
        long before = System.nanoTime();
        calls.send(piece, (_, _) -> ended.add("piece"), 10_000);

        calls.expire(before + TimeUnit.SECONDS.toNanos(4));

        assertThat(ended).containsExactly("ping");
    }

    private void ping() {
        calls.send(
                PingRequest.newBuilder().setSendTimestamp(0).build(),
                (_, _) -> ended.add("ping"),
                1);
    }

    @Test
    void aFailedAppendIsRetriedEarlyForSomeSecondsOnly() {
        AppendEntriesRequest probe =
                AppendEntriesRequest.newBuilder()
                        .setGroupId("ours")
                        .setServerId("127.0.0.1:1")
                        .setPeerId("127.0.0.1:2")
                        .setTerm(1)
                        .setPrevLogTerm(0)
                        .setPrevLogIndex(0)
                        .setCommittedIndex(0)
                        .setData(ByteString.EMPTY)
                        .build();
        long before = System.nanoTime();
        calls.send(probe, (_, _) -> ended.add("probe"), 60_000);
        assertThat(calls.isWorthARetry(before)).isFalse();

        calls.cancelAll("the link broke");

        assertThat(calls.isWorthARetry(before)).isTrue();
        assertThat(calls.isWorthARetry(System.nanoTime() + TimeUnit.SECONDS.toNanos(2))).isFalse();
    }

    @Test
    void thisVersionOfJRaftCanEndAPause() {
        ThreadId ended = new ThreadId("a replicator", (_, _, _) -> {});
        var _ = ended.lock();
        ended.unlockAndDestroy();

        assertThatNoException().isThrownBy(() -> ReplicatorPause.end(ended));
    }

    @Test
    void aLargeEntryGetsTheTimeThatASlowLinkNeeds() {
        AppendEntriesRequest twoMegabytes =
                AppendEntriesRequest.newBuilder()
                        .setGroupId("ours")
                        .setServerId("127.0.0.1:1")
                        .setPeerId("127.0.0.1:2")
                        .setTerm(1)
                        .setPrevLogTerm(0)
                        .setPrevLogIndex(0)
                        .setCommittedIndex(0)
                        .setData(ByteString.copyFrom(new byte[2_000_000]))
                        .build();
        long before = System.nanoTime();
        calls.send(twoMegabytes, (_, _) -> ended.add("entry"), 1_000);

        calls.expire(before + TimeUnit.SECONDS.toNanos(3));
        assertThat(ended).isEmpty();

        calls.expire(System.nanoTime() + TimeUnit.SECONDS.toNanos(4));
        assertThat(ended).containsExactly("entry");
    }

    /// Accepts requests, and responds to none.
    private static BindableService silent() {
        return () ->
                ServerServiceDefinition.builder("proglog.consensus.Raft")
                        .addMethod(
                                RpcFrame.APPEND,
                                ServerCalls.asyncBidiStreamingCall(_ -> ignoring()))
                        .addMethod(
                                RpcFrame.CONTROL,
                                ServerCalls.asyncBidiStreamingCall(_ -> ignoring()))
                        .build();
    }

    private static StreamObserver<RpcFrame> ignoring() {
        return new StreamObserver<>() {

            @Override
            public void onNext(RpcFrame request) {}

            @Override
            public void onError(Throwable failure) {}

            @Override
            public void onCompleted() {}
        };
    }
}
