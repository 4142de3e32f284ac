package proglog.torture;

import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.time.Duration;
import java.util.List;
import java.util.function.ObjLongConsumer;
import org.apache.kafka.common.TopicPartition;
import proglog.logs.v1.LogsGrpc;
import proglog.torture.transactions.Replicas;
import proglog.v1.ConsumeRequest;
import proglog.v1.GetOffsetsRequest;

/// Reads the committed records of each node over gRPC, where a node serves its own replica. For
/// many threads.
record CommittedReplicas(List<Integer> nodes, NodeConnections connections) implements Replicas {

    private static final Duration SCAN = Duration.ofSeconds(5);
    private static final Metadata.Key<String> COMMITTED =
            Metadata.Key.of("proglog-read-committed", Metadata.ASCII_STRING_MARSHALLER);

    @Override
    public boolean scan(int node, TopicPartition partition, ObjLongConsumer<String> reader) {
        Metadata headers = new Metadata();
        headers.put(
                COMMITTED,
                partition.topic()
                        + (partition.partition() == 0 ? "" : ":" + partition.partition()));
        var calls =
                LogsGrpc.newBlockingStub(connections.channel(node))
                        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                        .withDeadlineAfter(SCAN);
        try (var stream = Context.current().withCancellation()) { // a stream has no end of its own
            stream.run(() -> read(calls, reader));
            return true;
        } catch (StatusRuntimeException _) {
            return false;
        }
    }

    private static void read(LogsGrpc.LogsBlockingStub calls, ObjLongConsumer<String> reader) {
        long end = calls.getOffsets(GetOffsetsRequest.getDefaultInstance()).getNext();
        var responses =
                calls.consumeStream(
                        ConsumeRequest.newBuilder()
                                .setAcceptsGaps(true)
                                .setMaxBatchBytes(1 << 16)
                                .build());
        for (long next = 0; next < end && responses.hasNext(); ) {
            for (var batch : responses.next().getBatchesList()) {
                next = batch.getFirstOffset();
                for (var value : batch.getValuesList()) {
                    reader.accept(value.toStringUtf8(), next++);
                }
            }
        }
    }
}
