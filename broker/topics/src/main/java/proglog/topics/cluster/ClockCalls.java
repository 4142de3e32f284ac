package proglog.topics.cluster;

import io.grpc.BindableService;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import proglog.Deadline;
import proglog.consensus.ClusterNode;
import proglog.consensus.PeerNetwork;
import proglog.topics.cluster.ClusterTime.Poll;
import proglog.topics.v1.ClockGrpc;
import proglog.topics.v1.ReadClockRequest;
import proglog.topics.v1.ReadClockResponse;

/// Asks the other nodes for their clocks. It is no part of the reports, which a cluster without
/// topics does not exchange. Thread-safe.
public record ClockCalls(ClusterNode self, PeerNetwork network) implements ClusterClock.Peers {

    private static final Duration BEYOND_MAJORITY = Duration.ofSeconds(1);

    private sealed interface Response {}

    private record Told(ClockReading reading) implements Response {}

    private record OfEarlierVersion() implements Response {}

    private record Silent() implements Response {}

    /// The other end, which tells the `own` reading. An earlier version does not have it.
    public static BindableService service(Supplier<ClockReading> own) {
        return new ClockGrpc.ClockImplBase() {
            @Override
            public void read(ReadClockRequest request, StreamObserver<ReadClockResponse> response) {
                ClockReading reading = own.get();
                response.onNext(
                        ReadClockResponse.newBuilder()
                                .setWallMillis(reading.wallMillis())
                                .setExpectedMillis(reading.expectedMillis())
                                .build());
                response.onCompleted();
            }
        };
    }

    @Override
    public Poll ask(List<ClusterNode> voters, long wallMillis, Duration patience)
            throws InterruptedException {
        List<ClusterNode> others = voters.stream().filter(node -> !isSelf(node)).toList();
        BlockingQueue<Response> responses = new LinkedBlockingQueue<>();
        long askedNanos = System.nanoTime();
        // Cancelling the call of a client that appends must not cancel these.
        Context.ROOT.run(() ->
                others.forEach(node -> ask(node, patience, wallMillis, askedNanos, responses)));
        // A node that knows no voters has not joined its cluster yet, and is no majority.
        return collect(
                voters.isEmpty() ? 2 : others.size() + 1, others.size(), responses, patience);
    }

    private boolean isSelf(ClusterNode node) {
        return node.name().equals(self.name()) || node.raftAddress().equals(self.raftAddress());
    }

    private static Poll collect(
            int nodes, int asked, BlockingQueue<Response> responses, Duration patience)
            throws InterruptedException {
        Deadline ofMajority = Deadline.after(patience);
        Deadline ofAll = ofMajority.atMost(BEYOND_MAJORITY);
        List<ClockReading> readings = new ArrayList<>();
        int responded = 1;
        for (int left = asked; left > 0; left--) {
            Deadline deadline = 2 * (readings.size() + 1) > nodes ? ofAll : ofMajority;
            Response response = responses.poll(deadline.remainingNanos(), TimeUnit.NANOSECONDS);
            if (response instanceof Told(ClockReading reading)) {
                readings.add(reading);
            }
            responded += response instanceof Told || response instanceof OfEarlierVersion ? 1 : 0;
        }
        return new Poll(nodes, responded, readings);
    }

    private void ask(
            ClusterNode node,
            Duration patience,
            long wallMillis,
            long askedNanos,
            BlockingQueue<Response> responses) {
        StreamObserver<ReadClockResponse> observer =
                new StreamObserver<>() {
                    @Override
                    public void onNext(ReadClockResponse told) {
                        var reading =
                                new ClockReading(told.getWallMillis(), told.getExpectedMillis());
                        long took = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - askedNanos);
                        responses.add(new Told(reading.whenAsked(wallMillis, took)));
                    }

                    @Override
                    public void onError(Throwable failure) {
                        boolean isEarlier =
                                Status.fromThrowable(failure).getCode()
                                        == Status.Code.UNIMPLEMENTED;
                        responses.add(isEarlier ? new OfEarlierVersion() : new Silent());
                    }

                    @Override
                    public void onCompleted() {}
                };
        ClockGrpc.newStub(network.channel(node.raftAddress()))
                .withExecutor(Runnable::run)
                .withDeadlineAfter(patience)
                .read(ReadClockRequest.getDefaultInstance(), observer);
    }
}
