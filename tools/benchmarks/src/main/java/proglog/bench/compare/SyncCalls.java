package proglog.bench.compare;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import proglog.bench.Await;
import proglog.bench.compare.others.ComparedSystem;

/// Counts the sync calls of processes with `strace`, instead of trusting their documentation.
final class SyncCalls {

    /// `strace` is missing or not permitted.
    static final double UNSEEN = -1;

    private static final int APPENDS = 50;
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Pattern ATTACHED = Pattern.compile("attached");
    private static final Pattern CALLS =
            Pattern.compile("(?m)^ *[\\d.]+ +[\\d.]+ +\\d+ +(\\d+) .*(?:sync|msync)$");

    private SyncCalls() {}

    /// The number of sync calls on all nodes per append of `value`, with one append at a time;
    /// [#UNSEEN] without `strace`.
    static double perAppend(ComparedSystem contender, byte[] value, Path directory)
            throws IOException, InterruptedException {
        Files.createDirectories(directory);
        Path said = directory.resolve("strace-said");
        Path counted = directory.resolve("strace-counted");
        List<String> command =
                new ArrayList<>(
                        List.of("strace", "-f", "-c", "-e", "trace=fsync,fdatasync,msync", "-o"));
        command.add(counted.toString());
        contender.processes().forEach(id -> command.addAll(List.of("-p", String.valueOf(id))));
        Process strace;
        try {
            strace = new ProcessBuilder(command).redirectError(Redirect.to(said.toFile())).start();
        } catch (IOException _) { // not here
            return UNSEEN;
        }
        try {
            int processes = contender.processes().size();
            Await.until("strace", TIMEOUT, () -> !strace.isAlive() || attached(said) >= processes);
            if (!strace.isAlive()) {
                return UNSEEN;
            }
            for (int i = 0; i < APPENDS; i++) {
                contender.append(value);
            }
        } finally {
            strace.destroy();
            strace.waitFor();
        }
        return calls(Files.readString(counted)) / (double) APPENDS;
    }

    private static long attached(Path said) throws IOException {
        return ATTACHED.matcher(Files.readString(said)).results().count();
    }

    /// The total of the table that `strace` prints.
    static long calls(String table) {
        Matcher rows = CALLS.matcher(table);
        long calls = 0;
        while (rows.find()) {
            calls += Long.parseLong(rows.group(1));
        }
        return calls;
    }
}
