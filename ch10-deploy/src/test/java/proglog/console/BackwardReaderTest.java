package proglog.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.LogUnavailableException;

final class BackwardReaderTest {

    private static final int KIB = 1024;

    private final ScriptedLog log = new ScriptedLog();

    private static List<Integer> pages(BackwardReader reader) {
        List<Integer> sizes = new ArrayList<>();
        while (!reader.isDone()) {
            sizes.add(reader.previous().size());
        }
        return sizes;
    }

    /// A record counts 64 bytes more than its value.
    @ParameterizedTest
    @CsvSource({
        "0, 2, 2 4 8 6",
        "256, 2, 2 2 2 2 2 2 2 2 2 2",
        "256, 5, 5 5 5 5",
        "256, 9, 2 2 2 2 2 2 2 2 2 2"
    })
    void pagesGrowUpToAboutAMebibyte(int kibibytes, int window, String sizes) {
        log.fill(20, Math.max(0, kibibytes * KIB - 64));

        assertThat(pages(new BackwardReader(log, Long.MAX_VALUE, window)))
                .map(String::valueOf)
                .containsExactly(sizes.split(" "));
    }

    @Test
    void endsWhereRetentionHasDeletedMeanwhile() {
        BackwardReader reader = new BackwardReader(log.fill(10, 0), 8, 100);
        log.first = 5;

        assertThat(reader.previous()).map(LogRecord::offset).containsExactly(7L, 6L, 5L);
        assertThat(reader.isDone()).isTrue();
    }

    @Test
    void keepsAnInterrupt() {
        try (LogCursor waiting = log.follow(0)) {
            Thread.currentThread().interrupt();

            assertThatThrownBy(() -> BackwardReader.next(waiting))
                    .isInstanceOf(LogUnavailableException.class);
            assertThat(Thread.interrupted()).isTrue();
        }
    }
}
