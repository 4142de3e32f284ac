package proglog.course.exam;

import com.google.protobuf.ByteString;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import proglog.Deadline;
import proglog.consensus.ClusterNode;
import proglog.course.Engines;
import proglog.course.NodeConfig;
import proglog.course.RunningNode;
import proglog.course.WaitingThreads;
import proglog.course.disk.SimulatedDisk;
import proglog.v1.ConsumeRequest;
import proglog.v1.GetOffsetsRequest;
import proglog.v1.LogGrpc;
import proglog.v1.ProduceRequest;
import proglog.v1.ProduceResponse;

/// The reader's node on a simulated disk and a [GatedRaft], with one connection to it. For one
/// thread only.
record GatedNode(RunningNode running, SimulatedDisk disk, GatedRaft raft, ManagedChannel channel)
        implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(1);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(10);
    private static final int MOST_LOOKS = 100;
    private static final int WAVES = 3;

    /// An append that has been sent.
    record Call(ProduceRequest request, Future<ProduceResponse> response) {}

    /// Starts the node on `disk`, and has its Raft apply what is `stored`.
    static GatedNode start(ReadersNode readers, SimulatedDisk disk, GatedRaft.Stored stored)
            throws IOException {
        ClusterNode self = Engines.localNodes("a").getFirst();
        List<GatedRaft> started = new ArrayList<>();
        NodeConfig.Engine engine =
                (config, machine) -> {
                    started.add(new GatedRaft(config, machine));
                    return started.getLast();
                };
        RunningNode node =
                readers.starter()
                        .start(
                                new NodeConfig(
                                        self,
                                        disk.path("/a"),
                                        true,
                                        0,
                                        List.of(),
                                        Duration.ZERO,
                                        engine));
        if (started.size() != 1) {
            throw new BrokenPromise("The node must start one Raft, with config.engine().");
        }
        started.getFirst().recover(stored);
        var channel = Grpc.newChannelBuilder(self.rpcAddress(), readers.credentials()).build();
        return new GatedNode(node, disk, started.getFirst(), channel);
    }

    Call send(ProduceRequest request) {
        return new Call(request, LogGrpc.newFutureStub(channel).produce(request));
    }

    /// Sends a new append, and the `others` while its entry waits. They come in waves, so that a
    /// node that collects appends by a timer does not catch them all by luck.
    List<Call> sendTogether(ProduceRequest first, List<ProduceRequest> others) {
        List<Call> calls = new ArrayList<>(List.of(send(first)));
        var _ = awaitProposal(calls);
        for (int wave = 0; wave < WAVES; wave++) {
            others.subList(wave * others.size() / WAVES, (wave + 1) * others.size() / WAVES)
                    .forEach(request -> calls.add(send(request)));
            settle();
        }
        return calls;
    }

    /// Waits until the node has done what it can do without Raft: it has responded to a later call
    /// on the same connection, and the threads in its code wait where they waited before.
    void settle() {
        List<String> before = List.of("");
        for (int look = 0; look < MOST_LOOKS; look++) {
            var _ = end();
            Deadline.never().pause(BETWEEN_LOOKS);
            List<String> now = WaitingThreads.ofTheReader();
            if (now.equals(before) && now.stream().noneMatch(place -> place.contains(" runs "))) {
                return;
            }
            before = now;
        }
    }

    /// Loses the next entry that the node proposes for `calls`.
    void loseAnEntry(List<Call> calls) {
        if (awaitProposal(calls)) {
            raft.lose();
        }
    }

    /// Commits entries until all `calls` have ended, and returns the calls.
    List<Call> finish(List<Call> calls) {
        while (awaitProposal(calls)) {
            raft.commit();
        }
        return calls;
    }

    private boolean awaitProposal(List<Call> calls) {
        if (!Deadline.after(LIMIT).poll(POLL, () -> raft.hasProposal() || haveEnded(calls))) {
            throw new BrokenPromise(
                    "An append has neither an entry nor a response after %s s.%n%s"
                            .formatted(
                                    LIMIT.toSeconds(),
                                    String.join("\n", WaitingThreads.ofTheReader())));
        }
        return raft.hasProposal();
    }

    private static boolean haveEnded(List<Call> calls) {
        return calls.stream().allMatch(call -> call.response().isDone());
    }

    long end() {
        return stub().getOffsets(GetOffsetsRequest.getDefaultInstance()).getNext();
    }

    ByteString read(long offset) {
        return stub().consume(ConsumeRequest.newBuilder().setOffset(offset).build())
                .getRecord()
                .getValue();
    }

    private LogGrpc.LogBlockingStub stub() {
        return LogGrpc.newBlockingStub(channel).withDeadlineAfter(LIMIT);
    }

    @Override
    public void close() throws IOException {
        channel.shutdownNow();
        running.close();
    }
}
