package proglog.storage;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Deadline;

/// A rename is retried while a file is in use, and the tests' files obey the rules of Windows.
final class PortableFilesTest {

    private final Disk disk = new LocalDisk();
    private final AtomicInteger attempts = new AtomicInteger();
    private final Path directory;
    private final Path file;
    private final Path other;

    PortableFilesTest(@TempDir Path top) throws IOException {
        directory = Files.createDirectory(top.resolve("log"));
        file = Files.writeString(directory.resolve("file"), "old");
        other = Files.writeString(top.resolve("log.new"), "new");
    }

    private PortableFiles.Renaming failing(int times, IOException failure) {
        return () -> {
            if (attempts.incrementAndGet() <= times) {
                throw failure;
            }
        };
    }

    @Test
    void retriesBothFailuresOfAFileInUse() throws IOException {
        for (IOException inUse :
                List.of(
                        new AccessDeniedException(other.toString(), file.toString(), null),
                        new FileSystemException(
                                file.toString(), null, "used by another process"))) {
            attempts.set(0);

            PortableFiles.retry(failing(2, inUse));

            assertThat(attempts).hasValue(3);
        }
    }

    @Test
    void givesUpAtTheDeadline() {
        IOException inUse = new AccessDeniedException(file.toString());

        assertThatThrownBy(() ->
                        PortableFiles.retry(
                                failing(Integer.MAX_VALUE, inUse),
                                Deadline.after(Duration.ofMillis(50))))
                .isSameAs(inUse);
    }

    @Test
    void doesNotRetryWhatCannotPass() {
        for (IOException lasting :
                List.of(
                        new IOException("Input/output error"),
                        new NoSuchFileException(file.toString()),
                        new AccessDeniedException(directory.resolve("missing/file").toString()),
                        new FileSystemException(other.toString(), directory.toString(), null))) {
            attempts.set(0);

            assertThatThrownBy(() -> PortableFiles.retry(failing(1, lasting))).isSameAs(lasting);
        }
    }

    @Test
    void retriesOnAnInterruptedThreadAndKeepsItInterrupted() throws IOException {
        Thread.currentThread().interrupt();

        PortableFiles.retry(failing(2, new AccessDeniedException(file.toString())));

        assertThat(Thread.interrupted()).isTrue();
        assertThat(attempts).hasValue(3);
    }

    @Test
    void aRenameWaitsUntilAReaderHasClosedItsTarget() throws Exception {
        FutureTask<Path> rename =
                new FutureTask<>(() -> {
                    PortableFiles.move(other, file, ATOMIC_MOVE);
                    return file;
                });
        try (DataFile _ = disk.open(file, READ)) {
            Thread thread = Thread.ofPlatform().start(rename);
            var _ =
                    Deadline.after(Duration.ofSeconds(4))
                            .poll(
                                    Duration.ofMillis(1),
                                    () -> thread.getState() == Thread.State.TIMED_WAITING);

            assertThat(file).hasContent("old");
        }

        assertThat(rename.get()).hasContent("new");
    }

    @Test
    void aFileAndItsDirectoryAreInUseUntilTheLastReaderClosesIt() throws IOException {
        try (DataFile _ = disk.open(file, READ)) {
            DataFile second = disk.open(file, READ);
            second.close();
            second.close();

            assertThatThrownBy(() -> OpenFiles.requireClosed(file))
                    .hasMessageEndingWith(
                            "file is open, so Windows would reject this change: close it first");
            assertThatThrownBy(() -> OpenFiles.requireClosed(directory))
                    .isInstanceOf(AccessDeniedException.class);
            OpenFiles.requireClosed(other);
            OpenFiles.requireClosed(directory.resolve("fil"));
        }

        OpenFiles.requireClosed(directory);
    }

    @Test
    void aMappedFileIsNotReplacedTruncatedOrDeleted() throws IOException {
        try (MappedFile _ = MappedFile.existing(file, 3)) {
            assertThatThrownBy(() -> OpenFiles.requireClosed(file))
                    .hasMessageContaining("file is mapped");
            assertThatThrownBy(() -> PortableFiles.delete(file))
                    .hasMessageContaining("file is mapped");
            assertThatThrownBy(() -> disk.open(file, WRITE, TRUNCATE_EXISTING))
                    .hasMessageContaining("file is mapped");
            try (DataFile open = disk.open(file, WRITE)) {
                assertThatThrownBy(() -> open.truncate(1)).hasMessageContaining("file is mapped");
            }
        }

        assertThat(file).hasContent("old");
        assertThat(PortableFiles.delete(file)).isTrue();
    }
}
