package proglog.named;

import com.google.common.base.Throwables;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import proglog.BackgroundFailures;
import proglog.consensus.ClusterNode;
import proglog.consensus.PeerNetwork;
import proglog.named.v1.NodeReport;
import proglog.named.v1.NodesGrpc;
import proglog.named.v1.Proposed;
import proglog.named.v1.ReportNotice;
import proglog.named.v1.ReportRequest;

/// The calls by which the node `self` gets reports, and announces its own. No call blocks.
/// Thread-safe.
///
/// @param own returns the report of this node
record ReportCalls(String self, PeerNetwork network, Function<ReportRequest, NodeReport> own) {

    /// Keeps one call in flight for each node. Thread-safe.
    static final class Turns {

        private final Map<String, Boolean> inFlight =
                new ConcurrentHashMap<>(); // whether one follows

        /// Makes `call` now, unless one is in flight. If `isRepeated`, it then follows that one.
        void take(String node, boolean isRepeated, Supplier<CompletableFuture<?>> call) {
            boolean[] isFirst = {false};
            inFlight.compute(
                    node,
                    (_, follows) -> {
                        isFirst[0] = follows == null;
                        return follows != null && (follows || isRepeated);
                    });
            if (isFirst[0]) {
                var _ =
                        call.get()
                                .whenComplete((_, _) -> {
                                    if (Boolean.TRUE.equals(inFlight.remove(node))) {
                                        take(node, false, call);
                                    }
                                });
            }
        }
    }

    CompletableFuture<NodeReport> report(
            ClusterNode node, ReportRequest request, Duration timeout) {
        return node.name().equals(self)
                ? CompletableFuture.completedFuture(request).thenApply(own)
                : call(node, timeout, (stub, response) -> stub.report(request, response));
    }

    /// The status of a report that has failed. A failure without one arose on this node.
    static Status status(Throwable failure) {
        if (Throwables.getCausalChain(failure).stream()
                .noneMatch(StatusRuntimeException.class::isInstance)) {
            BackgroundFailures.report("logs-reports", failure);
        }
        return Status.fromThrowable(failure);
    }

    /// Tells `node` that this node's report has changed. An earlier version rejects that.
    CompletableFuture<Proposed> announce(ClusterNode node, Duration timeout) {
        ReportNotice notice = ReportNotice.newBuilder().setNode(self).build();
        return call(node, timeout, (stub, response) -> stub.announceReport(notice, response));
    }

    private <T> CompletableFuture<T> call(
            ClusterNode node,
            Duration timeout,
            BiConsumer<NodesGrpc.NodesStub, StreamObserver<T>> method) {
        CompletableFuture<T> result = new CompletableFuture<>();
        StreamObserver<T> response =
                new StreamObserver<>() {
                    @Override
                    public void onNext(T message) {
                        result.complete(message);
                    }

                    @Override
                    public void onError(Throwable failure) {
                        result.completeExceptionally(failure);
                    }

                    @Override
                    public void onCompleted() {}
                };
        // Cancelling a client's call must not cancel this request.
        Context.ROOT.run(() ->
                method.accept(
                        NodesGrpc.newStub(network.channel(node.raftAddress()))
                                .withExecutor(Runnable::run)
                                .withDeadlineAfter(timeout),
                        response));
        return result;
    }
}
