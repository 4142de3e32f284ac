package proglog.torture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.torture.CheckedHistory.Finding;

final class CheckedHistoryTest {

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

    private long store(byte[] value) {
        log.add(value);
        return log.size() - 1L;
    }

    private List<Finding> check() {
        return history.check(new TreeMap<>(Map.of("a", log)));
    }

    @Test
    void allowsAnAppendThatHasThrownToBeStored() {
        assertThatIOException()
                .isThrownBy(() ->
                        history.append(
                                10,
                                0,
                                value -> {
                                    throw new IOException("stored at " + store(value));
                                }));

        assertThat(check()).isEmpty();
        assertThat(history.end()).isZero();
    }

    @Test
    void allowsAnAppendThatIsUnderWayToBeStored() throws IOException, InterruptedException {
        history.append(
                10,
                0,
                value -> {
                    long offset = store(value);
                    assertThat(check()).isEmpty();
                    return offset;
                });

        assertThat(history.end()).isOne();
    }

    @Test
    void findsALossOnAnyNode() throws IOException, InterruptedException {
        history.append(10, 0, this::store);

        List<Finding> findings = history.check(new TreeMap<>(Map.of("a", log, "b", List.of())));

        assertThat(findings)
                .filteredOn(finding -> finding.promise().equals("no acknowledged record is lost"))
                .singleElement()
                .satisfies(lost ->
                        assertThat(lost.append().orElseThrow().places())
                                .isEqualTo(Map.of("a", List.of(0L), "b", List.of())));
    }

    @Test
    void comparesReadsEvenIfNoLogCanBeRead() throws IOException, InterruptedException {
        history.append(10, 0, this::store);
        history.append(10, 1, this::store);
        history.read("a", 0, history.now(), Optional.of(log.get(0)));
        history.read("b", 0, history.now(), Optional.of(log.get(1)));

        assertThat(history.check(new TreeMap<>()))
                .extracting(Finding::promise)
                .containsExactly("all nodes have the same record at the same offset");
    }

    @ParameterizedTest
    @CsvSource({"0, true", "1, false", "2, true"})
    void seesAtOnceAnOffsetThatIsTakenOrBeyondAllAppends(long offset, boolean isContradiction)
            throws IOException, InterruptedException {
        history.append(10, 0, this::store);

        history.append(11, 0, _ -> offset);

        assertThat(history.hasContradiction()).isEqualTo(isContradiction);
    }

    @Test
    void countsOnlyAppendsThatBeganLaterAsProgress() throws IOException, InterruptedException {
        long[] during = new long[1];
        history.append(
                10,
                0,
                value -> {
                    during[0] = history.now();
                    return store(value);
                });

        assertThat(history.hasAcknowledgedSince(during[0])).isFalse();
        assertThat(history.hasAcknowledgedSince(0)).isTrue();
    }
}
