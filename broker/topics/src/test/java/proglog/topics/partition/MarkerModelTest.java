package proglog.topics.partition;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static proglog.topics.partition.LoneReplica.deadline;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import proglog.Batch;
import proglog.CommitLog;
import proglog.LogCursor;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.consensus.PeerNetwork;
import proglog.loadbalance.Message;
import proglog.topics.catalogue.Rejection;
import proglog.topics.v1.Marker;
import proglog.topics.v1.ProducerEpoch;

/// Three producers end transactions at random on one replica, between trims, cleanings and
/// restarts. After each step, both views of the replica must agree with a list of all offsets.
@Tag("long")
final class MarkerModelTest {

    private static final int STEPS = 150;

    private static PeerNetwork network;

    @TempDir Path directory;
    private LoneReplica replica;
    private Instant now = Instant.now();
    private final List<Kind> kinds = new ArrayList<>(); // by offset
    private final Map<Long, List<Integer>> open = new HashMap<>(); // the offsets, by producer id
    private final long[] numbers = new long[3];
    private final int[] sequences = new int[3];
    private int trimmed;
    private boolean hasTrimmedUndecided;

    private enum Kind {
        COMMITTED,
        ABORTED,
        UNDECIDED,
        MARKER
    }

    @BeforeAll
    static void listen(@TempDir Path certificates) throws IOException {
        network = LoneReplica.network(certificates);
    }

    @AfterAll
    static void stopListening() {
        network.close();
    }

    @BeforeEach
    void open() throws IOException {
        replica = LoneReplica.open(network, directory, LoneReplica.compacted().build(), () -> now);
        replica.log().consensus().barrier().join();
    }

    @AfterEach
    void close() {
        replica.close();
    }

    static LongStream seeds() {
        return LongStream.range(0, 6);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void bothViewsEndWithARecordAndLoseNoReaderToAMarker(long seed) throws Exception {
        Random random = new Random(seed);
        for (int step = 0; step < STEPS; step++) {
            int producer = random.nextInt(3);
            switch (random.nextInt(20)) {
                case 0 -> appendIfAt(random.nextInt(4));
                case 1 -> trim(kinds.size() - random.nextInt(3));
                case 2 -> {
                    if (seed % 2 == 0) {
                        var _ = replica.clean();
                    }
                }
                case 3 -> restart(random.nextBoolean());
                case 4, 5, 6, 7, 8, 9, 10, 11 -> append(producer);
                default -> end(producer, random.nextBoolean(), step >= 10);
            }
            now = now.plusMillis(1);
            check();
        }
    }

    private Marker marker(int producer, Marker.Kind kind) {
        return Marker.newBuilder()
                .setKind(kind)
                .setProducer(ProducerEpoch.newBuilder().setId(producer))
                .setNumber(numbers[producer] + 1)
                .build();
    }

    // No key repeats, so compaction removes no committed record.
    private void append(int producer) {
        replica.state().markers().begin(marker(producer, Marker.Kind.KIND_BEGIN));
        var record = new SimpleRecord(1, ("key " + kinds.size()).getBytes(UTF_8), new byte[1]);
        MemoryRecords batch =
                MemoryRecords.withTransactionalRecords(
                        Compression.NONE, producer, (short) 0, sequences[producer]++, record);
        Batch valid = KafkaBatch.validate(batch.buffer(), KafkaBatch.MAX_WEIGHT).toBatch();
        assertThat(replica.log().append(valid, deadline()).first()).isEqualTo(kinds.size());
        open.computeIfAbsent((long) producer, _ -> new ArrayList<>()).add(kinds.size());
        kinds.add(Kind.UNDECIDED);
    }

    private void end(int producer, boolean commits, boolean takesOffset) {
        Marker marker =
                marker(producer, commits ? Marker.Kind.KIND_COMMIT : Marker.Kind.KIND_ABORT);
        if (takesOffset) {
            replica.partition().end(marker, deadline());
            kinds.add(Kind.MARKER);
        } else {
            replica.state().markers().endWithoutOffset(marker, deadline());
        }
        replica.partition().end(marker, deadline()); // a new coordinator sends it again
        numbers[producer]++;
        open.getOrDefault((long) producer, List.of())
                .forEach(offset -> kinds.set(offset, commits ? Kind.COMMITTED : Kind.ABORTED));
        open.remove((long) producer);
    }

    private void appendIfAt(int beforeEnd) {
        int end = Math.max(0, kinds.size() - beforeEnd);
        var condition = new BatchHeader.ExpectedEnd(end, 1);
        Batch batch = Batch.of(Message.of("plain").withKey("key " + kinds.size()).toEnvelope());
        if (end >= endOf(kind -> kind != Kind.MARKER, kinds.size())) {
            assertThat(replica.partition().appendIf(condition, batch, deadline()).first())
                    .isEqualTo(kinds.size());
            kinds.add(Kind.COMMITTED);
        } else {
            assertThatThrownBy(() -> replica.partition().appendIf(condition, batch, deadline()))
                    .hasMessage(Rejection.UNEXPECTED_END.exception().getMessage());
        }
    }

    private void trim(int offset) {
        if (offset > trimmed) {
            var _ = replica.partition().trim(OptionalLong.of(offset), deadline());
            trimmed = offset;
            hasTrimmedUndecided |= kinds.subList(0, offset).contains(Kind.UNDECIDED);
        }
    }

    private void restart(boolean fromSnapshot) throws IOException {
        if (fromSnapshot) {
            replica.snapshot();
        }
        close();
        open();
        replica.await(() -> replica.log().offsets().next() == kinds.size());
    }

    // The offset after the last one below `limit` that is `wanted`.
    private int endOf(Predicate<Kind> wanted, int limit) {
        int end = limit;
        while (end > 0 && !wanted.test(kinds.get(end - 1))) {
            end--;
        }
        return end;
    }

    private void check() throws InterruptedException {
        Partition partition = replica.partition();
        assertThat(partition.offsets()).isEqualTo(new OffsetRange(trimmed, kinds.size()));
        assertThat(partition.transactions().markers())
                .isEqualTo(kinds.stream().filter(Kind.MARKER::equals).count());
        assertThat(partition.transactions().committedEnd().orElse(kinds.size()))
                .isEqualTo(endOf(Kind.COMMITTED::equals, kinds.size()));

        long compacted = partition.compactedEnd();
        var all = new UncommittedLog(partition, partition);
        Predicate<Kind> isRecord = kind -> kind != Kind.MARKER;
        check(
                all,
                new OffsetRange(endOf(isRecord, trimmed), endOf(isRecord, kinds.size())),
                offset ->
                        isRecord.test(kinds.get(offset))
                                && (offset >= compacted || kinds.get(offset) != Kind.ABORTED));

        int stable = kinds.contains(Kind.UNDECIDED) ? kinds.indexOf(Kind.UNDECIDED) : kinds.size();
        var committed = new CommittedLog(all, partition);
        long first = committed.offsets().first();
        int lossless = endOf(kind -> kind == Kind.COMMITTED || kind == Kind.UNDECIDED, trimmed);
        assertThat(first).isBetween((long) lossless, all.offsets().first());
        if (compacted == 0 && !hasTrimmedUndecided) {
            assertThat(first).isEqualTo(lossless);
        }
        check(
                committed,
                new OffsetRange(first, Math.max(first, endOf(Kind.COMMITTED::equals, stable))),
                offset -> kinds.get(offset) == Kind.COMMITTED);
    }

    private void check(CommitLog view, OffsetRange offsets, Predicate<Integer> isShown)
            throws InterruptedException {
        assertThat(view.offsets()).as("of %s", kinds).isEqualTo(offsets);
        List<Long> expected =
                LongStream.range(trimmed, Math.max(trimmed, offsets.next()))
                        .filter(offset -> isShown.test((int) offset))
                        .boxed()
                        .toList();
        List<Long> read = new ArrayList<>();
        try (LogCursor cursor = view.follow(offsets.first())) {
            while (cursor.isReady()) {
                read.add(cursor.next().offset());
            }
        }
        assertThat(read).as("of %s", kinds).isEqualTo(expected);
        assertThat(read.isEmpty() ? offsets.first() : read.getLast() + 1).isEqualTo(offsets.next());
        for (long offset = offsets.first(); offset <= kinds.size(); offset++) {
            long wanted = offset;
            var gap =
                    catchThrowableOfType(OffsetOutOfRangeException.class, () -> view.read(wanted));
            assertThat(gap == null)
                    .as("whether %s is read", offset)
                    .isEqualTo(read.contains(offset));
            assertThat(gap != null && gap.range().contains(offset)).isFalse();
        }
    }
}
