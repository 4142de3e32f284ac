package proglog.consensus;

import io.grpc.ClientInterceptors;
import io.grpc.Context;
import io.grpc.Status;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import proglog.Batch;
import proglog.CommitLog;
import proglog.Deadline;
import proglog.OffsetRange;
import proglog.grpc.RemoteLog;

/// Forwards appends to the leader, and gives access to the logs of other nodes. Thread-safe.
public final class Forwarding implements AutoCloseable {

    private static final Status REPLACED =
            Status.CANCELLED.withDescription("a new leader was elected");

    private final PeerNetwork network;
    private final ForwardedTraces traces;
    private final Map<String, CommitLog> logs = new ConcurrentHashMap<>(); // by Raft address

    public Forwarding(PeerNetwork network, ForwardedTraces traces) {
        this.network = network;
        this.traces = traces;
    }

    /// Lets `leader` append `batch`, which fails if that node does not lead.
    public Acknowledged append(ClusterNode leader, Batch batch, Deadline deadline) {
        Acknowledgement answer = new Acknowledgement();
        OffsetRange offsets =
                within(
                        Context.current().withValue(Acknowledgement.KEY, answer),
                        () -> log(leader).append(batch, deadline));
        return answer.by()
                .map(by -> new Acknowledged(offsets, by.term(), by.leader()))
                .orElseGet(() -> new Acknowledged(offsets, 0, leader.name()));
    }

    /// The same, but the call is cancelled when `replaced` completes.
    public Acknowledged appendUntil(
            CompletionStage<?> replaced, ClusterNode leader, Batch batch, Deadline deadline) {
        try (Context.CancellableContext call = Context.current().withCancellation()) {
            replaced.thenRun(() -> call.cancel(REPLACED.asRuntimeException()));
            return within(call, () -> append(leader, batch, deadline));
        }
    }

    /// Whether there is a connection to `node`. If not, it tries to connect.
    public boolean connect(ClusterNode node) {
        return network.channel(node.raftAddress()).connect();
    }

    private static <T> T within(Context context, Supplier<T> work) {
        Context before = context.attach();
        try {
            return work.get();
        } finally {
            context.detach(before);
        }
    }

    /// The [UnforwardedLog] of `node`.
    public CommitLog log(ClusterNode node) {
        return logs.computeIfAbsent(
                node.raftAddress(),
                address ->
                        new RemoteLog(
                                ClientInterceptors.intercept(
                                        network.channel(address),
                                        new Acknowledgement.Reader(),
                                        traces)));
    }

    @Override
    public void close() {
        logs.values().forEach(CommitLog::close);
    }
}
