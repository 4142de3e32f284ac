package proglog.topics.partition;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import proglog.Bytes;
import proglog.consensus.PeerNetwork;
import proglog.loadbalance.Message;
import proglog.topics.CrashingDisk;
import proglog.topics.v1.PartitionEntry;

/// Compares a compacted partition with a map, through random appends, tombstones, trims, cleanings
/// and crashes. `-Dproglog.seed` repeats the choices of a run.
@Tag("seconds")
@DisabledOnOs(OS.WINDOWS)
final class CompactionModelTest {

    private static final PartitionEntry PARTITION =
            LoneReplica.compacted("delete.retention.ms", "3000", "segment.bytes", "65536").build();
    private static final List<Compression> CODECS =
            List.of(
                    Compression.NONE,
                    Compression.gzip().build(),
                    Compression.snappy().build(),
                    Compression.lz4().build(),
                    Compression.zstd().build());
    private static PeerNetwork network;

    @TempDir Path directory;
    private volatile Instant now = Instant.now();

    @SuppressWarnings("NullAway.Init") // each test opens it
    private LoneReplica replica;

    private final long seed = Long.getLong("proglog.seed", System.nanoTime());
    private final Random random = new Random(seed);
    private final NavigableMap<Long, Message> appended = new TreeMap<>(); // from the trim offset on

    @BeforeAll
    static void listen(@TempDir Path certificates) throws IOException {
        network = LoneReplica.network(certificates);
    }

    @AfterAll
    static void stopListening() {
        network.close();
    }

    @Test
    void equalsAMapThroughCrashes() throws Exception {
        run(false, 12);
    }

    @Test
    @Tag("external")
    void equalsAMapThroughPowerCuts() throws Exception {
        run(true, 12);
    }

    private void run(boolean losesPower, int crashes) throws Exception {
        System.out.println("seed " + seed);
        try (CrashingDisk disk = CrashingDisk.open(directory, losesPower)) {
            for (int crash = 0; crash <= crashes; crash++) {
                try (LoneReplica opened =
                        LoneReplica.open(network, disk.data(), PARTITION, () -> now)) {
                    replica = opened;
                    check();
                    for (int left = random.nextInt(3); left > 0; left--) {
                        change();
                        clean(() -> {});
                        check();
                    }
                    change();
                    cleanAndCapture(disk, crash % 6);
                    requireOnlyLiveRecords();
                }
                disk.revert();
            }
        }
    }

    // After a trim beyond the compacted part, retention's thread deletes that part at any moment.
    // The cleaner then gives up its step, and its next step must succeed.
    private void clean(Runnable pace) throws IOException {
        long end =
                replica.state()
                        .cleaning()
                        .compacted()
                        .map(part -> part.offsets().next())
                        .orElse(Long.MAX_VALUE);
        if (!replica.clean(pace)) {
            assertThat(replica.state().trimmed()).as("seed %s", seed).isGreaterThan(end);
            assertThat(replica.compactedFile()).as("seed %s", seed).doesNotExist();
            assertThat(replica.clean(pace)).as("seed %s", seed).isTrue();
        }
    }

    // The crash comes within the cleaning, after its rename, after a snapshot, or after segments
    // were deleted.
    private void cleanAndCapture(CrashingDisk disk, int moment) throws IOException {
        AtomicInteger pieces =
                new AtomicInteger(
                        moment < 3 ? random.nextInt(1 << (3 + 3 * moment)) : Integer.MAX_VALUE);
        clean(() -> {
            if (pieces.getAndDecrement() == 0) {
                disk.capture();
            }
        });
        if (moment == 4) {
            change();
            replica.snapshot();
        } else if (moment == 5) {
            replica.await(() -> replica.log().segments().size() == 1);
        }
        if (pieces.get() >= 0) {
            disk.capture();
        }
    }

    private void change() {
        now = now.plusSeconds(random.nextInt(3));
        if (!appended.isEmpty() && random.nextInt(8) == 0) {
            long first = random.nextLong(appended.firstKey(), appended.lastKey() + 2);
            var _ = replica.partition().trim(OptionalLong.of(first), LoneReplica.deadline());
            appended.headMap(first).clear();
        }
        for (int left = 1 + random.nextInt(6); left > 0; left--) {
            List<Message> batch =
                    Stream.generate(this::message).limit(1 + random.nextInt(40)).toList();
            long offset =
                    random.nextInt(3) == 0
                            ? replica.append(batch)
                            : replica.appendAsKafka(
                                    batch, CODECS.get(random.nextInt(CODECS.size())));
            for (Message message : batch) {
                assertThat(appended.put(offset++, message)).isNull();
            }
        }
    }

    private Message message() {
        byte[] value = new byte[random.nextInt(1 << random.nextInt(15))];
        random.nextBytes(value);
        int key = random.nextInt(1 + random.nextInt(300));
        return Message.of(random.nextInt(4) == 0 ? Bytes.NULL : Bytes.wrap(value))
                .withKey(key == 0 ? "" : "key " + key);
    }

    private void check() throws InterruptedException {
        NavigableMap<Long, Message> read = replica.records();
        read.forEach((offset, message) ->
                assertThat(message)
                        .as("offset %s, seed %s", offset, seed)
                        .isEqualTo(appended.get(offset)));
        assertThat(table(read)).as("seed %s", seed).isEqualTo(table(appended));
        assertThat(read.lastEntry()).as("seed %s", seed).isEqualTo(appended.lastEntry());
    }

    private void requireOnlyLiveRecords() throws Exception {
        var _ = replica.clean();
        now = now.plusSeconds(4);
        var _ = replica.clean();
        Set<Long> live = new TreeSet<>(table(appended).values());
        live.add(appended.lastKey());
        assertThat(replica.records().keySet()).as("seed %s", seed).isEqualTo(live);
    }

    // The offset of each key's value.
    private static Map<Bytes, Long> table(NavigableMap<Long, Message> records) {
        Map<Bytes, Long> table = new HashMap<>();
        records.forEach((offset, message) ->
                table.compute(
                        message.key().orElseThrow(),
                        (_, _) -> message.value().isNull() ? null : offset));
        return table;
    }
}
