package proglog.learn;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/// A lock among processes and threads. The thread that holds it may take it again.
///
/// A thread puts a claim, which is a file named after its process, into a directory. It has its
/// turn if it then finds no claim of another living thread or process; otherwise it withdraws its
/// own, and tries again. This is no lock of the operating system, because the script `./proglog`
/// takes part, and a shell has none on macOS.
final class Turn implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofMinutes(30);
    private static final Duration SILENCE = Duration.ofSeconds(2);
    private static final Duration CLOCK_ERROR = Duration.ofMinutes(1);
    private static final int LONGEST_PAUSE_MILLIS = 200;

    private final Path claim;
    private final boolean isOutermost;

    private Turn(Path claim, boolean isOutermost) {
        this.claim = claim;
        this.isOutermost = isOutermost;
    }

    /// The turn to write, or to copy, what is built in the repository.
    static Turn toBuild(Path root, PrintStream out) {
        return take(root.resolve("target"), "build", out);
    }

    /// Waits until no other `work` goes on in `folder`, and says so if that takes long.
    static Turn take(Path folder, String work, PrintStream out) {
        return take(folder, work, out, PATIENCE);
    }

    /// The same, which says it on standard error.
    static Turn take(Path folder, String work) {
        return take(folder, work, System.err);
    }

    static Turn take(Path folder, String work, PrintStream out, Duration patience) {
        Path claim =
                Folders.made(folder.resolve("turns", work))
                        .resolve(
                                ProcessHandle.current().pid()
                                        + "-"
                                        + Thread.currentThread().threadId());
        if (Files.exists(claim) && isAlive(claim)) {
            return new Turn(claim, false);
        }
        try {
            await(claim, work, out, patience);
            return new Turn(claim, true);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StuckException("interrupted while waiting for another " + work, e);
        }
    }

    private static void await(Path claim, String work, PrintStream out, Duration patience)
            throws IOException, InterruptedException {
        long begin = System.nanoTime();
        boolean isAnnounced = false;
        for (Optional<Path> rival = rival(claim); rival.isPresent(); rival = rival(claim)) {
            Duration waited = Duration.ofNanos(System.nanoTime() - begin);
            String other = "another %s (process %s)".formatted(work, process(rival.get()));
            if (waited.compareTo(patience) >= 0) {
                throw new StuckException(
                        "%s has not ended; if none is running, delete %s"
                                .formatted(other, rival.get()));
            }
            if (!isAnnounced && waited.compareTo(SILENCE) >= 0) {
                out.printf("waiting for %s, at most %s minutes ...%n", other, patience.toMinutes());
                out.flush();
                isAnnounced = true;
            }
            Thread.sleep(ThreadLocalRandom.current().nextInt(LONGEST_PAUSE_MILLIS));
        }
    }

    // Makes the claim, and leaves it only if there is no rival.
    private static Optional<Path> rival(Path claim) throws IOException {
        Files.writeString(claim, "");
        for (Path other : Folders.list(claim.resolveSibling(""))) {
            if (other.equals(claim)) {
                continue;
            }
            if (isAlive(other)) {
                Files.delete(claim);
                return Optional.of(other);
            }
            Files.deleteIfExists(other);
        }
        return Optional.empty();
    }

    // A process that began after the claim has only inherited the number.
    private static boolean isAlive(Path claim) {
        String number = process(claim);
        long made = claim.toFile().lastModified(); // 0 if it has just been withdrawn
        Instant latest = made == 0 ? Instant.MAX : Instant.ofEpochMilli(made).plus(CLOCK_ERROR);
        return number.matches("\\d{1,18}")
                && ProcessHandle.of(Long.parseLong(number))
                        .filter(process ->
                                process.info().startInstant().orElse(Instant.MIN).isBefore(latest))
                        .isPresent();
    }

    private static String process(Path claim) {
        return String.valueOf(claim.getFileName()).replaceFirst("-.*", "");
    }

    @Override
    public void close() {
        try {
            if (isOutermost) {
                Files.deleteIfExists(claim);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
