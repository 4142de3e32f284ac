package proglog.kafka;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.ApiError;
import proglog.Deadline;
import proglog.OffsetRange;
import proglog.consensus.Consensus;
import proglog.named.Partition;
import proglog.named.Topics;
import proglog.security.Action;

/// Serves Fetch requests with long polling. There are no fetch sessions, so each request names all
/// its partitions. Thread-safe.
///
/// @param budget the memory for records that have been read but not yet sent
record FetchApi(Topics topics, MemoryPool budget) {

    private static final int COPIES = 2; // one as read, and one as sent
    private static final short ZSTD_VERSION = 10;
    private static final int MIN_ROOM = 32 << 10;
    private static final int PARTS_OF_FREE = 8; // a response gets 1/8 of the free memory

    /// One partition of a request. Not thread-safe.
    private final class PartitionFetch {

        private final String topic;
        private final FetchPartition asked;
        private final boolean readsZstd;
        private final boolean readsCommitted;
        private final PartitionData result;
        private final FetchMemory memory;
        private Optional<Partition> partition = Optional.empty(); // empty after an error
        private long counted; // the records up to this offset have `waiting` bytes
        private long waiting;

        PartitionFetch(
                String topic,
                FetchPartition asked,
                short version,
                boolean readsCommitted,
                FetchMemory memory) {
            this.readsCommitted = readsCommitted;
            this.memory = memory;
            this.readsZstd = version >= ZSTD_VERSION;
            this.topic = topic;
            this.asked = asked;
            this.counted = asked.fetchOffset();
            this.result =
                    new PartitionData()
                            .setPartitionIndex(asked.partition())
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

        void open(Connection connection) {
            connection.caller().requireOnTopic(topic, Action.CONSUME);
            partition =
                    Optional.of(
                            OffsetsApi.requireEpoch(
                                    KafkaErrors.led(topics, topic, asked.partition()),
                                    asked.currentLeaderEpoch()));
        }

        // OFFSET_OUT_OF_RANGE makes a consumer reset its position, and a deposed leader may have a
        // stale end offset. So a majority must confirm the end offset before that error is sent.
        OffsetRange unread(Partition partition) {
            if (!partition.leads()) {
                throw Errors.NOT_LEADER_OR_FOLLOWER.exception();
            }
            OffsetRange held = partition.offsets();
            if (asked.fetchOffset() > held.next()) {
                held = OffsetsApi.confirmed(partition);
            }
            long stable = partition.transactions().stableOffset(held);
            result.setLogStartOffset(held.first())
                    .setHighWatermark(held.next())
                    .setLastStableOffset(stable);
            if (asked.fetchOffset() < held.first() || asked.fetchOffset() > held.next()) {
                throw Errors.OFFSET_OUT_OF_RANGE.exception();
            }
            return new OffsetRange(
                    asked.fetchOffset(),
                    readsCommitted ? Math.max(asked.fetchOffset(), stable) : held.next());
        }

        /// Counts the unread bytes of this partition, up to `enough`.
        void count(Partition partition, int enough) {
            long end = unread(partition).next();
            int most = Math.min(enough, Math.max(1, asked.partitionMaxBytes()));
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
            int most = Math.min(room, asked.partitionMaxBytes());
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

    void respond(Request request, FetchRequestData asked, Connection connection) {
        try (FetchMemory memory = new FetchMemory(BlockPool.SHARED)) {
            respond(request, asked, connection, memory);
        }
    }

    private void respond(
            Request request, FetchRequestData asked, Connection connection, FetchMemory memory) {
        FetchResponseData response = new FetchResponseData();
        if (asked.sessionEpoch() > 0) { // it continues a session
            response.setErrorCode(Errors.FETCH_SESSION_ID_NOT_FOUND.code());
            connection.respond(
                    request, response, request.version(), connection.client().share(budget));
            return;
        }
        List<PartitionFetch> fetches = new ArrayList<>();
        for (FetchTopic topic : asked.topics()) {
            FetchableTopicResponse ofTopic = new FetchableTopicResponse().setTopic(topic.topic());
            response.responses().add(ofTopic);
            for (FetchPartition partition : topic.partitions()) {
                PartitionFetch fetch =
                        new PartitionFetch(
                                topic.topic(),
                                partition,
                                request.version(),
                                asked.isolationLevel() == IsolationLevel.READ_COMMITTED.id(),
                                memory);
                fetch.attempt(() -> fetch.open(connection));
                ofTopic.partitions().add(fetch.result);
                fetches.add(fetch);
            }
        }
        awaitRecords(fetches, asked, connection);
        long wanted = wanted(fetches.stream().filter(fetch -> fetch.waiting > 0).toList());
        // When memory runs short, responses shrink until they fit into their socket buffers.
        long fair = Math.clamp(budget.free() / PARTS_OF_FREE, MIN_ROOM, Limits.FETCH_BYTES);
        int room = (int) Math.min(Math.clamp(asked.maxBytes(), 0, fair), wanted);
        connection.respond(
                request,
                response,
                request.version(),
                readWithinShare(fetches, room, connection, memory));
    }

    private static long wanted(List<PartitionFetch> fetches) {
        return fetches.stream()
                .mapToLong(fetch -> Math.max(1, fetch.asked.partitionMaxBytes()))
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

    private static void awaitRecords(
            List<PartitionFetch> fetches, FetchRequestData asked, Connection connection) {
        int enough = Math.clamp(asked.minBytes(), 1, Limits.FETCH_BYTES);
        Duration wait =
                Duration.ofMillis(
                        asked.minBytes() > 0 && !fetches.isEmpty() ? asked.maxWaitMs() : 0);
        Runnable wake = connection::wake;
        List<Consensus.Registration> watching =
                fetches.stream()
                        .flatMap(fetch -> fetch.partition.stream())
                        .map(partition -> partition.watch(wake))
                        .toList();
        try {
            connection.await(
                    () -> {
                        fetches.forEach(
                                fetch -> fetch.ifOpen(partition -> fetch.count(partition, enough)));
                        return fetches.stream().anyMatch(fetch -> fetch.partition.isEmpty())
                                || fetches.stream().mapToLong(fetch -> fetch.waiting).sum()
                                        >= enough;
                    },
                    Deadline.after(wait).atMost(Limits.IDLE));
        } finally {
            watching.forEach(Consensus.Registration::close);
        }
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
                    && room - sent < fetch.asked.partitionMaxBytes()) {
                break; // the response is full, and further batches would be read in vain
            }
        }
        return sent;
    }
}
