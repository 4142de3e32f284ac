package proglog.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import proglog.Bytes;
import proglog.CommitLog;
import proglog.InMemoryLog;
import proglog.LogRecord;
import proglog.loadbalance.Message;
import proglog.topics.TopicServer;

/// Searches in partitions with gaps, without a cluster.
final class TopicSearchTest {

    private static final long FAR = 1_000_000_000_000L;
    private static final Duration AMPLE = Duration.ofMinutes(1);

    private final Map<Integer, Optional<CommitLog>> partitions = new HashMap<>();

    private GappedLog addPartition() {
        GappedLog log = new GappedLog();
        partitions.put(partitions.size(), Optional.of(log));
        return log;
    }

    private TopicSearch.Page find(Duration time, Map<String, String> parameters) {
        Map<String, List<String>> query = new HashMap<>();
        parameters.forEach((name, value) -> query.put(name, List.of(value)));
        return new TopicSearch(TopicQuery.of(query, partitions.size())).find(partitions, time);
    }

    static IntStream seeds() {
        return IntStream.range(0, 24);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void pagesHaveEveryMatchOnceAndNewestFirstEvenWithoutTime(int seed) {
        Random random = new Random(seed);
        String wanted = seed % 2 == 0 ? "" : "7";
        NavigableSet<TopicCursor> matches = new TreeSet<>();
        for (int partition = 0; partition <= seed % 5; partition++) {
            GappedLog log = addPartition();
            Instant time = Instant.EPOCH;
            for (int left = random.nextInt(300); left > 0; left--) {
                time = time.plusNanos(random.nextInt(4) / 3); // many records share a time
                long gap = random.nextInt(9) == 0 ? random.nextLong(1L << random.nextInt(40)) : 0;
                String value = String.valueOf(random.nextInt(10));
                LogRecord record = log.put(log.offsets().next() + gap, time, Message.of(value));
                if (value.contains(wanted)) {
                    matches.add(TopicCursor.of(partition, record));
                }
            }
        }

        List<String> found = new ArrayList<>();
        String cursor = "";
        do {
            TopicSearch.Page page =
                    find(
                            random.nextBoolean() ? Duration.ZERO : AMPLE,
                            Map.of("value", wanted, "count", "9", "cursor", cursor));
            assertThat(page.records()).hasSizeLessThan(10);
            page.records().forEach(one -> found.add(one.partition() + "@" + one.offset()));
            cursor = page.cursor();
        } while (!cursor.isEmpty());

        assertThat(found)
                .isEqualTo(
                        matches.reversed().stream()
                                .map(one -> one.partition() + "@" + one.offset())
                                .toList());
    }

    @Test
    void crossesAHugeGapWithoutReadingAllThatIsBeforeIt() {
        GappedLog log = addPartition();
        Message large = Message.of("x".repeat(4096));
        IntStream.range(0, 5000).forEach(offset -> log.put(offset, Instant.EPOCH, large));
        log.put(FAR, Instant.EPOCH, Message.of("x".repeat(2_000_000)));

        assertThat(find(AMPLE, Map.of("count", "3")).records())
                .extracting(TopicRecord::offset)
                .containsExactly(FAR, 4999L, 4998L);
        assertThat(log.reads()).isLessThan(500);
    }

    @Test
    void aForwardSearchNeitherCountsOffsetsNorPassesItsEnd() {
        GappedLog log = addPartition();
        LogRecord early = log.put(5, Instant.EPOCH, Message.of("early"));
        LogRecord late = log.put(FAR, Instant.EPOCH, Message.of("late"));
        RecordSearch search = new RecordSearch(log, TopicServer::opened);

        var before = new RecordQuery("0", "99", Bytes.EMPTY, 9, true, ZoneOffset.UTC);
        assertThat(Searches.complete(() -> search.find(before)))
                .isEqualTo(new RecordSearch.Found(List.of(early), 99, 99));
        var after = new RecordQuery("6", "next", Bytes.EMPTY, 9, false, ZoneOffset.UTC);
        assertThat(Searches.complete(() -> search.find(after)))
                .isEqualTo(new RecordSearch.Found(List.of(late), FAR + 1, FAR + 1));
    }

    @ParameterizedTest
    @CsvSource({
        "key, 47, 0",
        "key, pen, 1",
        "value, pen, 0",
        "header, trace, 1",
        "header, hop, 0",
        "header, by=sh, 0",
        "header, trace=, 1",
        "before, 1, 0",
        "before, 1970-01-05, 0"
    })
    void searchesEachFieldByItself(String name, String text, long offset) {
        GappedLog log = addPartition();
        log.put(0, Instant.EPOCH, Message.of("pen").withKey("4711").withHeader("by", "shop"));
        log.put(
                1,
                Instant.ofEpochSecond(1_000_000),
                Message.of("47").withKey("pen").withHeader("trace", Bytes.NULL));

        assertThat(find(AMPLE, Map.of(name, text)).records())
                .extracting(TopicRecord::offset)
                .containsExactly(offset);
    }

    @Test
    void namesThePartitionsThatItCannotRead() {
        addPartition().put(0, Instant.EPOCH, Message.of("there"));
        CommitLog closed = new InMemoryLog(InstantSource.system());
        closed.close();
        partitions.put(1, Optional.of(closed));
        partitions.put(2, Optional.empty());

        TopicSearch.Page page = find(AMPLE, Map.of());

        assertThat(page.records()).hasSize(1);
        assertThat(page.unavailable()).containsExactly(1, 2);
    }

    @Test
    void aPageReadsLittleMoreThanItShowsAndSaysHowFarItHasCome() {
        List<GappedLog> logs = List.of(addPartition(), addPartition());
        for (int i = 0; i < 1000; i++) {
            logs.get(i % 2).put(i / 2, Instant.ofEpochMilli(i), Message.of("v"));
        }

        TopicSearch.Page page = find(AMPLE, Map.of("count", "10"));

        assertThat(page.records()).hasSize(10);
        assertThat(page.reached()).isEqualTo(990);
        assertThat(logs.get(0).reads() + logs.get(1).reads()).isLessThanOrEqualTo(24);
    }

    @Test
    void aLastPageThatIsFullHasNoCursor() {
        addPartition().put(0, Instant.EPOCH, Message.of("v"));

        assertThat(find(AMPLE, Map.of("count", "1")).cursor()).isEmpty();
    }

    @Test
    void aSearchWithoutTimeStillReadsAWindowOfEachPartition() {
        GappedLog log = addPartition();
        IntStream.range(0, 1000).forEach(i -> log.put(i, Instant.ofEpochMilli(i), Message.of("v")));

        assertThat(find(Duration.ZERO, Map.of("value", "none")).reached()).isEqualTo(1000 - 256);
    }
}
