package proglog.consensus.jraft.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.LogUnavailableException;

/// A disk that accepts no writes for a while: here, no new segment can be created.
final class WriteRetryTest {

    private final Path directory;
    private final List<Path> obstacles = new ArrayList<>();

    WriteRetryTest(@TempDir Path directory) {
        this.directory = directory;
    }

    private void block(RaftLog log) throws IOException {
        for (long next = log.nextIndex(); next < log.nextIndex() + 200; next++) {
            String name = String.format(Locale.ROOT, "%020d.store.tmp", next);
            Path place = Files.createDirectory(directory.resolve("log").resolve(name));
            obstacles.add(Files.createFile(place.resolve("something")));
            obstacles.add(place);
        }
    }

    private void clear() throws IOException {
        for (Path obstacle : obstacles) {
            Files.delete(obstacle);
        }
    }

    private static boolean appendMany(RaftLog log) {
        for (int i = 0; i < 100; i++) {
            Logs.append(log, 1, 1);
        }
        return true;
    }

    @Test
    void appendsWaitUntilTheDiskAcceptsWrites() throws Exception {
        try (RaftLog log = Logs.open(directory)) {
            block(log);
            try (var appending = Background.start(() -> appendMany(log))) {
                Background.until(() -> log.retry().obstacle().isPresent());
                assertThat(log.retry().obstacle().get()).startsWith("nothing was appended: ");

                clear();

                appending.result();
                assertThat(log.retry().obstacle()).isEmpty();
            }
        }
        try (RaftLog log = Logs.open(directory)) {
            assertThat(log.nextIndex()).isEqualTo(101);
        }
    }

    @Test
    void commandsWaitBeyondTheQuotaButAnElectionDoesNot() throws Exception {
        try (RaftLog log = Logs.open(directory)) {
            log.retry().limitBy(Logs.quota(_ -> Optional.of("the disk is full")));
            log.append(List.of(Logs.noOp(1, 1)));
            try (var appending = Background.start(() -> appendMany(log))) {
                Background.until(() -> log.retry().obstacle().isPresent());
                assertThat(log.nextIndex()).isEqualTo(2);

                log.retry().limitBy(Logs.quota(_ -> Optional.empty()));

                appending.result();
                assertThat(log.nextIndex()).isEqualTo(102);
            }
        }
    }

    @Test
    void aTrimDoesNotWaitBeyondTheQuota() {
        try (RaftLog log = Logs.open(directory)) {
            log.retry().limitBy(Logs.quota(_ -> Optional.of("the disk is full")));
            log.retry().stop(); // so that a wait would fail

            log.append(List.of(Logs.data(1, 1, 0, 0, 9)));

            assertThat(log.nextIndex()).isEqualTo(2);
        }
    }

    @Test
    void entriesWithoutRecordsHaveAQuotaOfTheirOwn() {
        try (RaftLog log = Logs.open(directory)) {
            log.retry().limitBy(new Quota(_ -> Optional.of("no records"), _ -> Optional.empty()));
            log.retry().stop(); // so that a wait fails

            log.append(List.of(Logs.data(1, 1, 0, 0, 100)));

            assertThatThrownBy(() -> Logs.append(log, 1, 1)).hasMessage("no records");
            assertThat(log.nextIndex()).isEqualTo(2);
        }
    }

    @Test
    void retriesEndWhenTheNodeStops() throws Exception {
        try (RaftLog log = Logs.open(directory)) {
            block(log);
            try (var appending = Background.start(() -> appendMany(log))) {
                Background.until(() -> log.retry().obstacle().isPresent());

                log.retry().stop();

                assertThat(appending.failure()).isInstanceOf(LogUnavailableException.class);
            }
            clear();
        }
    }

    @Test
    void isOverOnceItIsStopped() {
        WriteRetry retry = new WriteRetry();
        assertThat(retry.isOver()).isFalse();

        retry.stop();

        assertThat(retry.isOver()).isTrue();
    }

    @Test
    void anInterruptEndsTheRetriesAndStaysSet() {
        try (RaftLog log = Logs.open(directory)) {
            log.retry().limitBy(Logs.quota(_ -> Optional.of("the disk is full")));
            log.retry()
                    .onObstacle(() -> {
                        log.retry()
                                .limitBy(
                                        Logs.quota(_ -> Optional.empty())); // a retry would succeed
                        Thread.currentThread().interrupt();
                    });

            assertThatThrownBy(() -> Logs.append(log, 1, 1)).hasMessage("the disk is full");
            assertThat(Thread.interrupted()).isTrue();
        }
    }
}
