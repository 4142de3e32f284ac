package proglog.torture;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLContext;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.apache.kafka.common.requests.ProduceResponse;
import proglog.torture.IdleHistory.Freshness;
import proglog.torture.IdleHistory.Read;
import proglog.torture.IdleHistory.Stored;

/// Writes and reads partitions of [IdlePartitions] on one node, and records the responses. It asks
/// that node whether or not the node leads, so a leader that does not know of its successor is
/// asked, too. It retries nothing. For one thread only.
final class IdleClient implements AutoCloseable {

    private static final Duration COMMIT = Duration.ofSeconds(3);

    private final TortureNode node;
    private final SSLContext tls;
    private final AtomicLong values;
    private final IdleHistory history;
    private final ClientContext context;
    private Optional<KafkaSocket> socket = Optional.empty();

    /// @param values the next value, which all clients share
    IdleClient(
            TortureNode node,
            SSLContext tls,
            AtomicLong values,
            IdleHistory history,
            ClientContext context) {
        this.node = node;
        this.tls = tls;
        this.values = values;
        this.history = history;
        this.context = context;
    }

    /// Appends a record to each of `partitions`, and returns the acknowledged offsets.
    Map<Integer, Long> append(Collection<Integer> partitions) {
        Map<Integer, Long> sent = new HashMap<>();
        partitions.forEach(partition -> sent.put(partition, values.getAndIncrement()));
        long start = context.patience().time().now();
        Map<Integer, Long> offsets = new HashMap<>();
        call(KafkaSocket.produce(IdlePartitions.TOPIC, sent, COMMIT), ProduceResponse.class)
                .stream()
                .flatMap(response -> response.data().responses().stream())
                .flatMap(topic -> topic.partitionResponses().stream())
                .filter(partition -> partition.errorCode() == Errors.NONE.code())
                .forEach(partition -> offsets.put(partition.index(), partition.baseOffset()));
        long end = context.patience().time().now();
        sent.forEach((partition, value) -> {
            Long offset = offsets.get(partition);
            var outcome = offset == null ? OptionalLong.empty() : OptionalLong.of(offset);
            history.add(
                    new IdleHistory.Append(partition, node.number(), value, start, end, outcome));
        });
        context.figures().add("idle partitions: appends acknowledged", offsets.size());
        return offsets;
    }

    /// Asks for the end offsets of `partitions`.
    void listOffsets(Collection<Integer> partitions) {
        long start = context.patience().time().now();
        call(KafkaSocket.listEnds(IdlePartitions.TOPIC, partitions), ListOffsetsResponse.class)
                .stream()
                .flatMap(response -> response.topics().stream())
                .flatMap(topic -> topic.partitions().stream())
                .filter(partition -> partition.errorCode() == Errors.NONE.code())
                .forEach(partition -> {
                    history.add(end(partition.partitionIndex(), start, partition.offset()));
                    context.figures().count("idle partitions: end offsets compared");
                });
    }

    /// Fetches each partition from its offset in `from`, and returns the successful reads.
    List<Read> fetch(Map<Integer, Long> from) {
        long start = context.patience().time().now();
        List<FetchResponseData.PartitionData> partitions =
                call(KafkaSocket.fetch(IdlePartitions.TOPIC, from), FetchResponse.class).stream()
                        .flatMap(response -> response.data().responses().stream())
                        .flatMap(topic -> topic.partitions().stream())
                        .toList();
        Freshness freshness =
                context.sickness().hasBeenWell(node.name(), HealthChecks.GRACE)
                        ? Freshness.FETCH
                        : Freshness.FETCH_FROM_SICK_NODE;
        List<Read> reads = new ArrayList<>();
        for (FetchResponseData.PartitionData data : partitions) {
            int partition = data.partitionIndex();
            if (data.errorCode() == Errors.NONE.code()) {
                reads.add(
                        new Read(
                                partition,
                                node.number(),
                                freshness,
                                start,
                                data.highWatermark(),
                                records(data)));
            } else if (data.errorCode() == Errors.OFFSET_OUT_OF_RANGE.code()) {
                // The node claims that the partition ends before that offset.
                history.add(end(partition, start, from.getOrDefault(partition, 0L) - 1));
            }
        }
        reads.forEach(history::add);
        context.figures().add("idle partitions: fetches compared", reads.size());
        return reads;
    }

    private Read end(int partition, long start, long next) {
        return new Read(partition, node.number(), Freshness.LINEARIZABLE, start, next, List.of());
    }

    private static List<Stored> records(FetchResponseData.PartitionData data) {
        List<Stored> records = new ArrayList<>();
        FetchResponse.recordsOrFail(data)
                .records()
                .forEach(one -> records.add(new Stored(one.offset(), number(one.value()))));
        return records;
    }

    // No client sends a negative number.
    private static long number(ByteBuffer value) {
        return value.remaining() == Long.BYTES ? value.getLong() : -1;
    }

    private <T extends AbstractResponse> Optional<T> call(AbstractRequest request, Class<T> type) {
        try {
            if (socket.isEmpty()) {
                socket = Optional.of(KafkaSocket.connect(node, tls));
            }
            return Optional.of(type.cast(socket.get().call(request)));
        } catch (IOException _) { // a fault has hit the node
            close();
            return Optional.empty();
        }
    }

    /// Closes the connection; a later call opens another one.
    @Override
    public void close() {
        try {
            if (socket.isPresent()) {
                socket.get().close();
            }
        } catch (IOException _) {
            // The connection is of no use either way.
        }
        socket = Optional.empty();
    }
}
