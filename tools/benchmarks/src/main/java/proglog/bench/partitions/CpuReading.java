package proglog.bench.partitions;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The CPU time that some JVMs have used since their start, in Linux's clock ticks. Immutable.
///
/// @param nanoTime when it was read
/// @param processes how many JVMs
/// @param ticks of all their threads, including those that have ended
/// @param compilerTicks of each thread of the JIT compiler, by the thread's id
record CpuReading(long nanoTime, int processes, long ticks, Map<String, Long> compilerTicks) {

    private static final double TICK_NANOS = 1e7;

    // The columns of /proc/<pid>/stat after the name; see proc(5).
    private static final int USER = 11;
    private static final int KERNEL = 12;

    static CpuReading of(List<Long> processes) throws IOException {
        long ticks = 0;
        Map<String, Long> compilers = new HashMap<>();
        for (long id : processes) {
            Path process = Path.of("/proc", String.valueOf(id));
            ticks += ticks(Files.readString(process.resolve("stat")));
            try (DirectoryStream<Path> threads =
                    Files.newDirectoryStream(process.resolve("task"))) {
                threads.forEach(thread -> addIfCompiler(thread, compilers));
            }
        }
        return new CpuReading(System.nanoTime(), processes.size(), ticks, compilers);
    }

    private static void addIfCompiler(Path thread, Map<String, Long> compilers) {
        try {
            String stat = Files.readString(thread.resolve("stat"));
            if (stat.contains(" CompilerThre")) { // Linux keeps 15 characters of a name
                compilers.put(thread.toString(), ticks(stat));
            }
        } catch (IOException _) {
            // The thread has just ended.
        }
    }

    /// The time in user mode and in the kernel, from the file `stat` of a process or thread.
    static long ticks(String stat) {
        String[] columns = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return Long.parseLong(columns[USER]) + Long.parseLong(columns[KERNEL]);
    }

    /// The mean percentage of a core that a JVM has used since `earlier`, without its compiler.
    double percentSince(CpuReading earlier) {
        long used = Math.max(0, ticks - earlier.ticks - compilerTicksSince(earlier));
        return 100 * used * TICK_NANOS / (nanoTime - earlier.nanoTime) / processes;
    }

    /// The compiler's percentage of the CPU time that the JVMs have used since `earlier`.
    double compilerPercentSince(CpuReading earlier) {
        return 100.0 * compilerTicksSince(earlier) / Math.max(1, ticks - earlier.ticks);
    }

    private long compilerTicksSince(CpuReading earlier) {
        return compilerTicks.entrySet().stream()
                .mapToLong(one ->
                        one.getValue() - earlier.compilerTicks.getOrDefault(one.getKey(), 0L))
                .sum();
    }
}
