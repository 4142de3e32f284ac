package proglog.topics.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static proglog.topics.partition.LoneReplica.compacted;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.Bytes;
import proglog.Consistency;
import proglog.CorruptLogException;
import proglog.LogCursor;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.consensus.PeerNetwork;
import proglog.loadbalance.Message;
import proglog.storage.SealedStore;
import proglog.storage.cli.LogCommand;
import proglog.topics.DoubtedClock;
import proglog.topics.StoppedTopics;
import proglog.topics.catalogue.AgeClock;
import proglog.topics.catalogue.CleanupPolicy;
import proglog.topics.catalogue.TestCatalogue;
import proglog.topics.v1.PartitionEntry;

@Tag("seconds")
final class CleanerTest {

    private static PeerNetwork network;

    @TempDir Path directory;
    private volatile Instant now = Instant.now();
    private volatile Duration doubt = Duration.ZERO;

    @SuppressWarnings("NullAway.Init") // each test opens it
    private LoneReplica replica;

    @BeforeAll
    static void listen(@TempDir Path certificates) throws IOException {
        network = LoneReplica.network(certificates);
    }

    @AfterAll
    static void stopListening() {
        network.close();
    }

    @AfterEach
    void close() {
        replica.close();
    }

    private void open(PartitionEntry.Builder partition) throws IOException {
        replica =
                LoneReplica.open(
                        network,
                        directory,
                        partition.build(),
                        new DoubtedClock(() -> now, () -> doubt));
    }

    // A key with a minus is deleted.
    private void append(String... keys) {
        var _ =
                replica.append(
                        Stream.of(keys)
                                .map(key ->
                                        key.startsWith("-")
                                                ? Message.of(Bytes.NULL).withKey(key.substring(1))
                                                : Message.of("value").withKey(key))
                                .toList());
    }

    private void appendKilobytes(int first, int count) {
        Random random = new Random(first);
        var _ =
                replica.append(
                        IntStream.range(first, first + count)
                                .mapToObj(key -> {
                                    byte[] value = new byte[1000];
                                    random.nextBytes(value);
                                    return Message.of(Bytes.wrap(value)).withKey("key " + key);
                                })
                                .toList());
    }

    private Set<Long> cleanedAfter(long seconds) throws Exception {
        now = now.plusSeconds(seconds);
        var _ = replica.clean();
        return replica.records().keySet();
    }

    // Hard links count twice.
    private static long storedBytes(File file) {
        File[] inside = file.listFiles();
        if (inside != null) {
            return Stream.of(inside).mapToLong(CleanerTest::storedBytes).sum();
        }
        return file.getName().matches(".*store|compacted") ? file.length() : 0;
    }

    @Test
    void keepsATombstoneForItsRetentionFromTheFirstCleaningAndAlwaysTheLastRecord()
            throws Exception {
        open(compacted("delete.retention.ms", "100000"));
        append("a", "b", "c", "-a", "-b");

        assertThat(cleanedAfter(1000)).containsExactly(2L, 3L, 4L);
        assertThat(cleanedAfter(99)).containsExactly(2L, 3L, 4L);
        assertThat(cleanedAfter(12)).containsExactly(2L, 4L);
        assertThat(replica.clean()).as("nothing is left to do").isFalse();
        append("d");
        assertThat(cleanedAfter(0)).containsExactly(2L, 5L);
        assertThat(replica.log().offsets()).isEqualTo(new OffsetRange(0, 6));
        assertThatThrownBy(() -> replica.log().read(3, Consistency.LOCAL, LoneReplica.deadline()))
                .hasMessage("offset 3 is outside [5, 6)");
        assertThat(replica.log().offsetAt(now.minusSeconds(1))).isEqualTo(5);
    }

    @Test
    void keepsTombstonesAndLaggingRecordsWhileTheClockIsStopped() throws Exception {
        open(compacted("delete.retention.ms", "100000", "min.compaction.lag.ms", "10000"));
        CleanupPolicy chosen = replica.state().policy();
        append("a", "-a", "b");
        assertThat(cleanedAfter(20)).containsExactly(1L, 2L);
        append("b");

        replica.state()
                .configure(chosen, TestCatalogue.stopped(AgeClock.RUNNING, 0), now.toEpochMilli());
        assertThat(cleanedAfter(1000)).containsExactly(1L, 2L, 3L);

        replica.state().configure(chosen, AgeClock.RUNNING, now.toEpochMilli());
        assertThat(cleanedAfter(0)).containsExactly(3L);
    }

    @Test
    void cleansAQuietPartitionBeforeOtherReplicasRemoveItsTombstones() throws Exception {
        open(PartitionEntry.newBuilder().putSettings("cleanup.policy", "compact"));
        append("a", "-a", "b");

        assertThat(cleanedAfter(Duration.ofHours(11).toSeconds())).hasSize(3);
        assertThat(cleanedAfter(Duration.ofHours(1).toSeconds())).containsExactly(1L, 2L);
    }

    @Test
    void aTimeThatIsNotReachedEndsNeitherATombstoneNorAMinimumLag() throws Exception {
        open(compacted("delete.retention.ms", "100000", "min.compaction.lag.ms", "100000"));
        append("a", "-a", "b");
        assertThat(cleanedAfter(101)).containsExactly(1L, 2L);
        append("b");

        doubt = Duration.ofDays(8);
        assertThat(cleanedAfter(doubt.toSeconds())).containsExactly(1L, 2L, 3L);

        doubt = Duration.ZERO;
        assertThat(cleanedAfter(0)).containsExactly(3L);
    }

    @Test
    void sparesRecordsWithinTheMinimumLag() throws Exception {
        open(compacted("min.compaction.lag.ms", "100000"));
        append("a", "a");
        assertThat(cleanedAfter(60)).containsExactly(0L, 1L);
        append("a", "a");

        assertThat(cleanedAfter(60)).containsExactly(1L, 2L, 3L);
        assertThat(cleanedAfter(60)).containsExactly(3L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "20"})
    void goesOnCleaningAfterALeadersClockWasAhead(String minLag) throws Exception {
        open(compacted("min.compaction.lag.ms", minLag, "max.compaction.lag.ms", "40"));
        now = now.plus(Duration.ofDays(1));
        append("a");
        now = now.minus(Duration.ofDays(1));
        append("a", "a");

        replica.await(() -> assertDoesNotThrow(() -> cleanedAfter(0)).equals(Set.of(2L)));
    }

    @Test
    void waitsForASegmentAndTheDirtyRatioUntilTheMaximumLag() throws Exception {
        open(
                compacted(
                        "segment.ms",
                        "1000000",
                        "min.cleanable.dirty.ratio",
                        "0.5",
                        "max.compaction.lag.ms",
                        "2000000"));
        appendKilobytes(0, 10);
        append("a", "a");
        assertThat(cleanedAfter(999)).hasSize(12);
        assertThat(cleanedAfter(1)).hasSize(11);
        append("a");

        assertThat(cleanedAfter(1999)).hasSize(12);
        assertThat(cleanedAfter(1)).hasSize(11);
    }

    @Test
    void aCursorGoesOnWhileTheDiskShrinksToTheLiveKeys() throws Exception {
        open(compacted());
        for (int round = 0; round < 10; round++) {
            appendKilobytes(0, 300);
        }
        try (LogCursor cursor = replica.log().follow(0)) {
            assertThat(cursor.next().offset()).isZero();
            assertThat(cleanedAfter(0)).hasSize(300);
            assertThat(cursor.next().offset()).isEqualTo(2700);
            appendKilobytes(0, 200);
            assertThat(cleanedAfter(0)).hasSize(300);
            replica.await(() -> storedBytes(directory.toFile()) < 2 * 320_000);
            assertThat(cursor.next().offset()).isEqualTo(2900);
        }
    }

    @Test
    void retentionAndTrimmingCutTheCompactedPart() throws Exception {
        open(compacted().setRetainMillis(1_000_000).setRetainBytes(500_000));
        append("old");
        assertThat(cleanedAfter(600)).containsExactly(0L);
        append("a", "b");
        assertThat(cleanedAfter(0)).hasSize(3);
        assertThat(cleanedAfter(600)).containsExactly(1L, 2L);
        assertThat(replica.partition().trim(OptionalLong.of(2), LoneReplica.deadline()))
                .isEqualTo(new OffsetRange(2, 3));
        assertThat(replica.clean()).isTrue();

        for (int first = 0; first < 1000; first += 200) {
            appendKilobytes(first, 200);
            assertThat(replica.clean()).isTrue();
        }
        assertThat(cleanedAfter(0)).hasSizeBetween(480, 630).contains(1002L);
    }

    @Test
    void aLeaderTrimsWhatExpiresInTheSegmentsAndInTheCompactedPart() throws Exception {
        open(compacted().setRetainBytes(200_000));
        replica.state().cleaning().awaitTrims(true);
        StartOffset start = replica.partition().start();
        appendKilobytes(0, 200);
        assertThat(replica.clean()).isTrue();
        appendKilobytes(200, 200);
        assertThat(replica.clean()).isTrue();
        assertThat(replica.clean()).as("nothing is trimmed yet").isFalse();
        assertThat(replica.records()).hasSize(400);

        awaitTrim(start, 1);
        assertThat(replica.clean()).isTrue();
        assertThat(replica.records()).hasSizeBetween(200, 399);

        appendKilobytes(400, 200);
        appendKilobytes(600, 200);
        appendKilobytes(800, 200);
        awaitTrim(start, 401);
        assertThat(replica.records()).hasSizeBetween(200, 599);
    }

    private void awaitTrim(StartOffset start, long offset) {
        replica.await(() -> {
            start.advance(replica.cleaner().retention()::expiredOffset);
            return replica.state().trimmed() >= offset;
        });
    }

    @Test
    void aLeaderThatHasDeletedByItselfTrimsBeforeItReportsItsFirstOffset() throws Exception {
        open(PartitionEntry.newBuilder().setRetainBytes(100_000));
        for (int first = 0; first < 400; first += 100) {
            appendKilobytes(first, 100);
        }
        replica.await(() -> replica.log().offsets().first() > 0);

        OffsetRange reported = replica.partition().confirmedOffsets(LoneReplica.deadline());

        assertThat(replica.state().trimmed()).isPositive().isEqualTo(reported.first());
    }

    @Test
    void trimmingFreesTheDiskOfAQuietPartitionAndOutlastsARestart() throws Exception {
        open(compacted());
        appendKilobytes(0, 100);
        assertThat(replica.clean()).isTrue();
        appendKilobytes(100, 100);
        assertThatThrownBy(() ->
                        replica.partition().trim(OptionalLong.of(201), LoneReplica.deadline()))
                .isInstanceOf(OffsetOutOfRangeException.class);
        var _ = replica.partition().trim(OptionalLong.empty(), LoneReplica.deadline());
        replica.await(() -> storedBytes(directory.toFile()) < 10_000);
        append("a", "b");
        var _ = replica.partition().trim(OptionalLong.of(201), LoneReplica.deadline());
        replica.snapshot();
        replica.close();
        open(compacted());

        assertThat(replica.records()).containsOnlyKeys(201L);
    }

    @Test
    void startsAgainIfATrimDeletesTheCompactedPartDuringACleaning() throws Exception {
        open(compacted());
        append("a");
        assertThat(replica.clean()).isTrue();
        append("b");
        replica.state().cleaning().roll();
        append("c", "c");
        Runnable trim =
                () -> {
                    var _ = replica.partition().trim(OptionalLong.of(2), LoneReplica.deadline());
                    replica.await(() -> replica.state().cleaning().compacted().isEmpty());
                };

        assertThat(replica.clean(trim)).isFalse();

        assertThat(replica.records()).containsOnlyKeys(2L, 3L);
        assertThat(cleanedAfter(0)).containsExactly(3L);
    }

    @Test
    void keepsRecordsWithoutAKeyFromBeforeThePartitionWasCompacted() throws Exception {
        open(PartitionEntry.newBuilder());
        var _ = replica.append(List.of(Message.of("one"), Message.of(Bytes.NULL)));
        append("a", "a");
        assertThat(cleanedAfter(0)).hasSize(4);
        replica.state()
                .configure(
                        CleanupPolicy.of(compacted("cleanup.policy", "compact").build(), 1 << 20),
                        AgeClock.RUNNING,
                        now.toEpochMilli());

        assertThat(cleanedAfter(0)).containsExactly(0L, 1L, 3L);
    }

    @Test
    void takesALostFileFromTheSnapshotAndNeverCleansACorruptOne() throws Exception {
        open(compacted());
        append("a", "a");
        assertThat(replica.clean()).isTrue();
        append("b");
        replica.snapshot();
        replica.close();
        Files.delete(replica.compactedFile());
        open(compacted());
        assertThat(replica.records()).containsOnlyKeys(1L, 2L);
        assertThat(dump())
                .contains("message 1  key \"a\"  value \"value\"")
                .doesNotContain("compacted, position");

        try (var file = new RandomAccessFile(replica.compactedFile().toFile(), "rw")) {
            file.seek(SealedStore.START + SealedStore.OVERHEAD + 1);
            file.write(1);
        }

        assertThatThrownBy(replica::records).isInstanceOf(CorruptLogException.class);
        assertThatThrownBy(replica::clean).isInstanceOf(CorruptLogException.class);
        assertThat(dump()).contains("compacted, position 32");
    }

    private String dump() {
        StringWriter out = new StringWriter();
        var _ =
                LogCommand.commandLine(StoppedTopics::unpack)
                        .setOut(new PrintWriter(out))
                        .execute("dump", "--records", directory.resolve("log").toString());
        return out.toString();
    }
}
