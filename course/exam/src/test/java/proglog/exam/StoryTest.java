package proglog.exam;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.torture.CheckedHistory;

/// Stories of what the real checker finds in short histories.
final class StoryTest {

    private final List<Story.Event> events = new ArrayList<>();
    private final List<Story.Event> failures = new ArrayList<>();
    private final List<byte[]> log = new ArrayList<>();
    private CheckedHistory history;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        history = CheckedHistory.open(folder.resolve("history"));
    }

    @AfterEach
    void close() throws IOException {
        history.close();
    }

    // A clock may be too coarse to order the steps of a test.
    private long later() {
        long before = history.now();
        while (history.now() == before) {
            Thread.onSpinWait();
        }
        return history.now();
    }

    private void tell(String event) {
        events.add(new Story.Event(later(), event));
        later();
    }

    private long store(byte[] value) {
        log.add(value);
        return log.size() - 1L;
    }

    private String story(List<byte[]> a, List<byte[]> others) {
        var logs = new TreeMap<>(Map.of("a", a, "b", others, "c", others));
        return new Story(events, history.check(logs), failures)
                .text()
                .replaceAll(" *\\d+\\.\\d{3} s  ", "T ");
    }

    @Test
    void saysWhereALostRecordIsAndIsNot() throws IOException, InterruptedException {
        tell("cut of both links of the leader, a");
        history.append(10, 0, this::store);
        tell("b leads");
        List<byte[]> ofA = List.copyOf(log);
        log.clear();
        history.append(11, 0, this::store);

        assertThat(story(ofA, log))
                .startsWith(
                        """
                        FAILED: the cluster has broken the promise "no acknowledged record is lost".

                        T cut of both links of the leader, a
                        T client 10 appends the record w10-0-0
                        T client 10 is told that it is at offset 0
                        T b leads

                        At the end, w10-0-0 is
                          on a: at offset 0
                          on b, c: missing; offset 0 has w11-0-0

                        A record may be acknowledged only when a majority has stored it\
                        """)
                .contains("Also broken:\n  all nodes have the same record at the same offset");
    }

    @Test
    void showsTheFaultBetweenAnAppendAndItsRetry() throws IOException, InterruptedException {
        history.append(
                10,
                7,
                value -> {
                    store(value);
                    tell("kill -9 of the leader, a");
                    return store(value);
                });

        assertThat(story(log, log))
                .contains(
                        "\"no append is stored twice\"",
                        """
                        T client 10 appends the record w10-7-0
                        T kill -9 of the leader, a
                        T client 10 is told that it is at offset 1
                        """,
                        "on a, b, c: at offset 0 and at offset 1\n",
                        "The retry must have the same producer");
    }

    @Test
    void placesAStaleReadAmongTheFaults() throws IOException, InterruptedException {
        history.append(10, 0, this::store);
        tell("the pause ends");
        history.read("a", 0, later(), Optional.empty());

        assertThat(story(log, log))
                .contains("T the pause ends\nT read 0 at a ", "only after a barrier");
    }

    @Test
    void quotesTheCheckerOnAValueThatNobodySent() {
        List<byte[]> noise = List.of(new byte[] {1});

        assertThat(story(noise, noise))
                .contains("\"no record that no client sent\"", "The checker says: at 0 is a value");
    }

    @Test
    void tellsAStallAfterTheLastFewEvents() {
        for (int i = 1; i <= 6; i++) {
            tell("fault " + i);
        }
        failures.add(new Story.Event(later(), "no append was acknowledged within 60 s"));

        assertThat(story(log, log))
                .startsWith("FAILED: the cluster has not kept running.")
                .endsWith(
                        """
                        ...
                        T fault 3
                        T fault 4
                        T fault 5
                        T fault 6
                        T no append was acknowledged within 60 s\
                        """);
    }

    @Test
    void putsALostRecordBeforeANodeThatHasEnded() throws IOException, InterruptedException {
        history.append(10, 0, this::store);
        failures.add(new Story.Event(later(), "node a has ended by itself"));

        assertThat(story(List.of(), List.of()))
                .containsSubsequence(
                        "is lost", "missing; offset 0 has nothing", "Besides:", "node a has ended");
    }
}
