package proglog.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import proglog.storage.DurableFiles;

/// Stores a process id in a file, with the start time of the process.
///
/// After a crash the file is stale, and the system may have given the id to another process, which
/// the start time tells apart. Immutable.
record PidFile(Path path) {

    // Linux derives start times from its boot time, which it knows to about a second.
    private static final Duration START_TIME_TOLERANCE = Duration.ofSeconds(3);

    void write(ProcessHandle process) throws IOException {
        long startTime = startTime(process).map(Instant::toEpochMilli).orElse(0L);
        DurableFiles.replace(path, "%s %s%n".formatted(process.pid(), startTime));
    }

    /// The stored process, if it is still running.
    Optional<ProcessHandle> find() throws IOException {
        String[] words;
        try {
            words = Files.readString(path).strip().split(" ");
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
        if (words.length != 2 || !words[0].matches("\\d{1,18}") || !words[1].matches("\\d{1,18}")) {
            return Optional.empty();
        }
        Instant startTime = Instant.ofEpochMilli(Long.parseLong(words[1]));
        return ProcessHandle.of(Long.parseLong(words[0]))
                .filter(process -> ProcessControl.of(process).isAlive())
                .filter(process -> isSame(process, startTime));
    }

    private static boolean isSame(ProcessHandle process, Instant startTime) {
        return startTime(process)
                .map(found ->
                        Duration.between(found, startTime).abs().compareTo(START_TIME_TOLERANCE)
                                < 0)
                .orElse(startTime.equals(Instant.EPOCH)); // the system does not report start times
    }

    private static Optional<Instant> startTime(ProcessHandle process) {
        return process.info().startInstant();
    }

    void delete() throws IOException {
        Files.deleteIfExists(path);
    }
}
