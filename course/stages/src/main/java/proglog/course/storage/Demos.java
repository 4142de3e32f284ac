package proglog.course.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import proglog.course.Log;
import proglog.course.Story;
import proglog.course.Warnings;
import proglog.course.disk.PowerCut;
import proglog.course.disk.PowerCut.Names;
import proglog.storage.PortableFiles;

/// What `./learn run 3` shows of a log. Each method returns the text to print.
public record Demos(LogOpener opener) {

    private static final int SEGMENT_BYTES = 16 << 20;
    private static final Duration MEASURING = Duration.ofSeconds(1);

    /// Two appends on the simulated disk, and a power cut.
    public String powerCut() {
        try (Run run = subject().onNewDisk("")) {
            run.open();
            run.append("apple");
            run.append("berry");
            return afterAPowerCut(run);
        }
    }

    /// Three appends, of which the second meets a failed sync, and a power cut.
    public String failedSync() {
        try (Run run = subject().onNewDisk("")) {
            run.open();
            run.append("apple");
            run.disk().faults().failSync(1);
            run.tryAppend("berry");
            run.tryAppend("cocoa");
            return afterAPowerCut(run);
        }
    }

    private String afterAPowerCut(Run run) {
        try (Run next = subject().at(run.now().after(PowerCut.losingBytes(Names.ALL)), "")) {
            next.open();
            return text(next.story("The log has kept all that it acknowledged."));
        } catch (Story story) {
            return text(story);
        }
    }

    /// How much of the disk the log reads to find one record.
    public String costOfARead() {
        try (Run run = subject().onNewDisk("")) {
            run.open();
            Budgets.fill(run);
            run.disk().takeBytesRead();
            run.verify(700);
            return "In a log of 4 MiB, read(700) reads %s KiB from the disk."
                    .formatted(run.disk().takeBytesRead() >> 10);
        }
    }

    /// Syncs on the simulated disk, and appends a second on the disk of the working directory.
    public String race() throws IOException, InterruptedException, ExecutionException {
        int threads = GroupCommitChecks.THREADS;
        try (Run run = subject().onNewDisk("")) {
            run.open();
            return "simulated disk: %s appends at once take %s syncs%nyour disk, 1 thread: %s appends/s%nyour disk, %s threads: %s appends/s"
                    .formatted(
                            threads,
                            Crowd.share(run, Crowd.singles(threads)),
                            appendsASecond(1),
                            threads,
                            appendsASecond(threads));
        }
    }

    private long appendsASecond(int threads)
            throws IOException, InterruptedException, ExecutionException {
        Path folder = Files.createTempDirectory(Path.of("").toAbsolutePath(), "race");
        try (Log log = opener.open(folder, SEGMENT_BYTES);
                ExecutorService pool = Executors.newFixedThreadPool(threads)) {
            long start = System.nanoTime();
            Callable<Long> appends =
                    () -> {
                        while (System.nanoTime() - start < MEASURING.toNanos()) {
                            log.append("a record".getBytes(UTF_8));
                        }
                        return System.nanoTime() - start;
                    };
            long nanos = 1;
            for (Future<Long> thread : pool.invokeAll(Collections.nCopies(threads, appends))) {
                nanos = Math.max(nanos, thread.get());
            }
            return log.end() * Duration.ofSeconds(1).toNanos() / nanos;
        } finally {
            PortableFiles.deleteTree(folder);
        }
    }

    private static String text(Story story) {
        return String.valueOf(story.getMessage()).strip();
    }

    private Subject subject() {
        return new Subject(opener, new Stalls(), new Warnings(), SEGMENT_BYTES);
    }
}
