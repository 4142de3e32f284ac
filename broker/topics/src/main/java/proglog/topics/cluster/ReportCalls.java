package proglog.topics.cluster;

import com.google.common.base.Throwables;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import proglog.background.BackgroundFailures;
import proglog.consensus.ClusterNode;
import proglog.consensus.PeerNetwork;
import proglog.topics.cluster.NodeStatuses.Response;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.NodesGrpc;
import proglog.topics.v1.Proposed;
import proglog.topics.v1.ReportNotice;
import proglog.topics.v1.ReportRequest;

/// The calls by which this node gets reports, and announces its own. It puts each report together
/// from the changes that a node sends. No call blocks. Thread-safe.
final class ReportCalls {

    private final String self;
    private final PeerNetwork network;
    private final Function<ReportRequest, NodeReport> own;
    private final Receiver receiver;
    private final Map<String, ReportView> views = new ConcurrentHashMap<>();
    private final Map<String, ReportView> detailedViews = new ConcurrentHashMap<>();

    /// Gets the ordinary reports of each node in order.
    interface Receiver {
        void store(String node, ReportView.Update update, long askedNanos);
    }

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

    ReportCalls(
            String self,
            PeerNetwork network,
            Function<ReportRequest, NodeReport> own,
            Receiver receiver) {
        this.self = self;
        this.network = network;
        this.own = own;
        this.receiver = receiver;
    }

    Map<String, NodeReport> lastHeard() {
        Map<String, NodeReport> last = new TreeMap<>();
        views.forEach((name, view) -> view.last().ifPresent(report -> last.put(name, report)));
        return last;
    }

    /// It also renews the ordinary report.
    CompletableFuture<Response> askInDetail(ClusterNode node, Duration timeout) {
        ReportView view = detailedViews.computeIfAbsent(node.name(), _ -> new ReportView());
        return ask(node, timeout)
                .thenCombine(
                        response(report(node, view.request(true), timeout), view::add),
                        (_, detailed) -> detailed);
    }

    CompletableFuture<Response> ask(ClusterNode node, Duration timeout) {
        ReportView view = views.computeIfAbsent(node.name(), _ -> new ReportView());
        long askedNanos = System.nanoTime();
        return response(
                report(node, view.request(false), timeout),
                report -> {
                    synchronized (view) {
                        Optional<ReportView.Update> update = view.add(report);
                        update.ifPresent(whole -> receiver.store(node.name(), whole, askedNanos));
                        return update;
                    }
                });
    }

    /// Asks for a report, and stores none of it.
    CompletableFuture<Response> peek(ClusterNode node, Duration timeout) {
        ReportView view = new ReportView();
        return response(report(node, view.request(false), timeout), view::add);
    }

    private static CompletableFuture<Response> response(
            CompletableFuture<NodeReport> call,
            Function<NodeReport, Optional<ReportView.Update>> add) {
        return call.thenApply(add)
                .thenApply(update ->
                        new Response(
                                update.map(ReportView.Update::report),
                                update.isPresent() ? Status.OK : Status.UNAVAILABLE))
                .exceptionally(failure -> new Response(Optional.empty(), status(failure)));
    }

    // Until the default log has told this node a voter's name, the voter's address stands in for
    // the name. A report stored under that address would later look like one of a vanished node.
    private CompletableFuture<NodeReport> report(
            ClusterNode node, ReportRequest request, Duration timeout) {
        if (node.name().equals(node.raftAddress()) && node.rpcAddress().isEmpty()) {
            return CompletableFuture.failedFuture(
                    Status.UNAVAILABLE.withDescription("its name is unknown").asRuntimeException());
        }
        return node.name().equals(self)
                ? CompletableFuture.completedFuture(request).thenApply(own)
                : call(node, timeout, (stub, response) -> stub.report(request, response));
    }

    /// The status of a report that has failed. A failure without one arose on this node.
    private static Status status(Throwable failure) {
        if (Throwables.getCausalChain(failure).stream()
                .noneMatch(StatusRuntimeException.class::isInstance)) {
            BackgroundFailures.report("logs-reports", failure);
        }
        return Status.fromThrowable(failure);
    }

    /// Tells `node` that this node's report has changed.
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
