package proglog.kafka.fetch;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.FetchRequest;
import proglog.Deadline;
import proglog.OffsetRange;
import proglog.kafka.network.Arrival;
import proglog.kafka.network.Connection;
import proglog.kafka.network.MemoryPool;
import proglog.kafka.protocol.BlockPool;
import proglog.kafka.protocol.KafkaErrors;
import proglog.kafka.protocol.Limits;
import proglog.kafka.protocol.Request;
import proglog.kafka.protocol.RequestedTopic;
import proglog.kafka.protocol.TopicIds;
import proglog.topics.LocalReplicas;
import proglog.topics.MetadataCache;
import proglog.topics.access.Need;
import proglog.topics.partition.Partition;
import proglog.topics.v1.PartitionEntry;

/// Serves Fetch requests with long polling. A request visits only the partitions that are due in
/// its [FetchSession]. Thread-safe.
///
/// @param budget the memory for records that have been read but not yet sent
public record FetchApi(
        MetadataCache metadata,
        LocalReplicas replicas,
        TopicIds ids,
        MemoryPool budget,
        FetchSessions sessions) {

    private static final int COPIES = 2; // one as read, and one as sent
    private static final short ZSTD_VERSION = 10;
    private static final int MIN_ROOM = 32 << 10;
    private static final int PARTS_OF_FREE = 8; // a response gets 1/8 of the free memory

    /// One partition of a request. Not thread-safe.
    private final class PartitionFetch {

        private final SessionPartition entry;
        private final FetchPartition requested;
        private final boolean readsZstd;
        private final boolean readsCommitted;
        private final PartitionData result;
        private final FetchMemory memory;
        private Optional<PartitionEntry> found = Optional.empty();
        private Optional<Partition> partition = Optional.empty(); // empty after an error
        private long counted; // the records up to this offset have `waiting` bytes
        private long waiting;

        PartitionFetch(
                SessionPartition entry, short version, boolean readsCommitted, FetchMemory memory) {
            this.readsCommitted = readsCommitted;
            this.memory = memory;
            this.readsZstd = version >= ZSTD_VERSION;
            this.entry = entry;
            this.requested = entry.requested();
            this.counted = requested.fetchOffset();
            this.result =
                    new PartitionData()
                            .setPartitionIndex(requested.partition())
                            .setHighWatermark(-1)
                            .setRecords(MemoryRecords.EMPTY);
        }

        void attempt(Runnable work) {
            ApiError error = KafkaErrors.ofPartition(work);
            if (error.isFailure()) {
                partition = Optional.empty();
                result.setErrorCode(error.error().code());
            }
        }

        void open(Connection connection, int replicaId) {
            if (replicaId >= 0) {
                connection.caller().require(Need.REPLICATE);
            }
            RequestedTopic topic = entry.resolve(ids);
            connection.caller().require(Need.CONSUME, topic.name());
            connection.caller().meet(topic.name(), requested.partition());
            found = Optional.of(ids.partition(topic, requested.partition()));
            Partition led = KafkaErrors.led(replicas, found.get());
            partition = Optional.of(OffsetsApi.requireEpoch(led, requested.currentLeaderEpoch()));
            entry.watch(led);
        }

        // OFFSET_OUT_OF_RANGE makes a consumer reset its position, and a deposed leader may have a
        // stale end offset. So a majority must confirm the end offset before that error is sent.
        OffsetRange unread(Partition partition) {
            if (!partition.leads()) {
                throw Errors.NOT_LEADER_OR_FOLLOWER.exception();
            }
            OffsetRange held = partition.offsets();
            if (requested.fetchOffset() > held.next()) {
                held = OffsetsApi.confirmed(partition);
            }
            long stable = partition.transactions().stableOffset(held);
            result.setLogStartOffset(held.first())
                    .setHighWatermark(held.next())
                    .setLastStableOffset(stable);
            if (requested.fetchOffset() < held.first() || requested.fetchOffset() > held.next()) {
                throw Errors.OFFSET_OUT_OF_RANGE.exception();
            }
            return new OffsetRange(
                    requested.fetchOffset(),
                    readsCommitted ? Math.max(requested.fetchOffset(), stable) : held.next());
        }

        /// Counts the unread bytes of this partition, up to `enough`.
        void count(Partition partition, int enough) {
            long end = unread(partition).next();
            int most = Math.min(enough, Math.max(1, requested.partitionMaxBytes()));
            if (counted < end && enough == 1) {
                waiting = 1;
            }
            while (counted < end && waiting < most) {
                FetchedRecords more =
                        records(new OffsetRange(counted, end), (int) (most - waiting), true);
                memory.close(); // only the sizes count
                waiting += more.sizeInBytes();
                counted = more.count() == 0 ? end : counted + more.count(); // 0: just compacted
            }
        }

        void read(Partition partition, int room, boolean isFirst) {
            OffsetRange unread = unread(partition);
            int most = Math.min(room, requested.partitionMaxBytes());
            if (!unread.isEmpty() && (room > 0 || isFirst)) {
                result.setRecords(records(unread, most, isFirst));
            }
        }

        private FetchedRecords records(OffsetRange offsets, int bytes, boolean takesOne) {
            var room = new FetchedRecords.Room(bytes, takesOne, readsZstd);
            return readsCommitted
                    ? FetchedRecords.readCommitted(partition.orElseThrow(), offsets, room, memory)
                    : FetchedRecords.read(partition.orElseThrow(), offsets, room, memory);
        }

        void ifOpen(Consumer<Partition> work) {
            partition.ifPresent(open -> attempt(() -> work.accept(open)));
        }
    }

    public void respond(
            Request request, FetchRequestData data, Connection connection, Arrival arrival) {
        FetchSession session;
        try {
            session = sessions.of(data, request.version(), connection);
        } catch (ApiException unknown) {
            var response =
                    new FetchResponseData().setErrorCode(Errors.forException(unknown).code());
            connection.respond(
                    request, response, request.version(), connection.client().share(budget));
            return;
        }
        if (connection.caller().injected().isPresent()) { // it may concern an idle partition
            session.makeAllDue();
        }
        try (FetchMemory memory = new FetchMemory(BlockPool.SHARED)) {
            respond(request, data, session, connection, arrival, memory);
        } finally {
            if (!session.isKept()) {
                session.close();
            }
        }
    }

    private void respond(
            Request request,
            FetchRequestData data,
            FetchSession session,
            Connection connection,
            Arrival arrival,
            FetchMemory memory) {
        boolean readsCommitted = data.isolationLevel() == IsolationLevel.READ_COMMITTED.id();
        List<PartitionFetch> fetches =
                awaitRecords(
                        session,
                        data,
                        connection,
                        entry -> {
                            var fetch =
                                    new PartitionFetch(
                                            entry, request.version(), readsCommitted, memory);
                            fetch.attempt(
                                    () -> fetch.open(connection, FetchRequest.replicaId(data)));
                            return fetch;
                        });
        long wanted = wanted(fetches.stream().filter(fetch -> fetch.waiting > 0).toList());
        // When memory runs short, responses shrink until they fit into their socket buffers.
        long fair = Math.clamp(budget.free() / PARTS_OF_FREE, MIN_ROOM, Limits.FETCH_BYTES);
        int room = (int) Math.min(Math.clamp(data.maxBytes(), 0, fair), wanted);
        MemoryPool.Share share = readWithinShare(fetches, room, connection, memory);
        LeaderHints hints = new LeaderHints(metadata, arrival, request.version());
        connection.respond(request, response(fetches, session, hints), request.version(), share);
    }

    // A new session has told the consumer nothing, so its response has all partitions.
    private static FetchResponseData response(
            List<PartitionFetch> fetches, FetchSession session, LeaderHints hints) {
        FetchResponseData response = new FetchResponseData().setSessionId(session.id());
        List<FetchableTopicResponse> byTopic = response.responses();
        RequestedTopic last = null;
        for (PartitionFetch fetch : fetches) {
            if (fetch.entry.tell(fetch.result)) {
                if (!fetch.entry.topic().equals(last)) {
                    last = fetch.entry.topic();
                    byTopic.add(
                            new FetchableTopicResponse()
                                    .setTopic(last.name()) // in any version, for the metrics
                                    .setTopicId(last.id().orElse(Uuid.ZERO_UUID)));
                }
                byTopic.getLast().partitions().add(fetch.result);
                fetch.found.ifPresent(partition -> hints.add(partition, fetch.result, response));
            }
            if (fetch.result.records().sizeInBytes() > 0) {
                session.moveToEnd(fetch.entry);
            }
            if (fetch.waiting > 0 || fetch.partition.isEmpty()) {
                fetch.entry.makeDue();
            }
        }
        return response;
    }

    private static long wanted(List<PartitionFetch> fetches) {
        return fetches.stream()
                .mapToLong(fetch -> Math.max(1, fetch.requested.partitionMaxBytes()))
                .sum();
    }

    // If the first batch exceeds `room`, it is read again once enough memory is reserved.
    private MemoryPool.Share readWithinShare(
            List<PartitionFetch> fetches, int room, Connection connection, FetchMemory memory) {
        for (int bytes = room; ; ) {
            MemoryPool.Share share =
                    connection.take(
                            connection.client().share(budget), (long) COPIES * bytes, () -> {});
            int kept = 0;
            try {
                int sent = read(fetches, room);
                if (sent <= bytes) {
                    kept = sent;
                    return share;
                }
                fetches.forEach(fetch -> fetch.result.setRecords(MemoryRecords.EMPTY));
                memory.close();
                bytes = sent;
            } finally {
                share.shrink(kept);
            }
        }
    }

    // Returns the partitions that were due meanwhile, in their turn.
    private static List<PartitionFetch> awaitRecords(
            FetchSession session,
            FetchRequestData request,
            Connection connection,
            Function<SessionPartition, PartitionFetch> open) {
        int enough = Math.clamp(request.minBytes(), 1, Limits.FETCH_BYTES);
        Duration wait =
                Duration.ofMillis(
                        request.minBytes() > 0 && !session.isEmpty() ? request.maxWaitMs() : 0);
        Map<SessionPartition, PartitionFetch> visited = new LinkedHashMap<>();
        ClosingFetch closing = new ClosingFetch(request, connection);
        connection.await(
                () -> {
                    for (SessionPartition entry : session.takeDue()) {
                        PartitionFetch fetch = visited.computeIfAbsent(entry, open);
                        fetch.ifOpen(partition -> fetch.count(partition, enough));
                    }
                    return hasEnough(visited.values(), enough) || closing.hasArrived();
                },
                Deadline.after(wait).atMost(Limits.IDLE));
        List<PartitionFetch> fetches = new ArrayList<>(visited.values());
        fetches.sort(Comparator.comparingLong(fetch -> fetch.entry.turn()));
        return fetches;
    }

    private static boolean hasEnough(Collection<PartitionFetch> fetches, int enough) {
        long waiting = 0;
        for (PartitionFetch fetch : fetches) {
            waiting += fetch.partition.isEmpty() ? enough : fetch.waiting; // an error ends the wait
        }
        return waiting >= enough;
    }

    // The first batch is sent even if it is too large, or its consumer would never get past it.
    private static int read(List<PartitionFetch> fetches, int room) {
        int sent = 0;
        for (PartitionFetch fetch : fetches) {
            int before = sent;
            if (fetch.waiting > 0) {
                fetch.ifOpen(partition -> fetch.read(partition, room - before, before == 0));
            }
            sent += fetch.result.records().sizeInBytes();
            if (fetch.waiting > 0
                    && sent > 0
                    && sent == before
                    && room - sent < fetch.requested.partitionMaxBytes()) {
                break; // the response is full, and further batches would be read in vain
            }
        }
        return sent;
    }
}
