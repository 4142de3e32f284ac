package proglog.bench.partitions;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import proglog.Deadline;
import proglog.bench.Await;
import proglog.bench.ResidentMemory;
import proglog.bench.compare.others.ThreeBrokers;

/// What the nodes take of the machine; each figure is the mean of the nodes. Needs Linux. For one
/// thread only.
record Footprint(ThreeBrokers brokers) {

    private static final Duration SLICE = Duration.ofSeconds(2);

    // Longer than a partition waits before it counts as idle.
    private static final Duration SHORTEST_SETTLING = Duration.ofSeconds(6);
    private static final Duration LONGEST_SETTLING = Duration.ofMinutes(3);
    // Nodes that still delete replicas take as much in each slice, so their time does not fall.
    private static final double BUSY_PERCENT = 25;
    private static final double FALLING = 0.8;
    private static final double NOISE_PERCENT = 0.5;

    /// Waits until the CPU time is low and has stopped falling, and returns whether it is.
    boolean settle() throws IOException, InterruptedException {
        Deadline deadline = Deadline.after(LONGEST_SETTLING);
        Thread.sleep(SHORTEST_SETTLING.minus(SLICE));
        double before = cpuPercent(SLICE);
        while (!deadline.hasPassed()) {
            double now = cpuPercent(SLICE);
            if (now < BUSY_PERCENT && now >= FALLING * before - NOISE_PERCENT) {
                return true;
            }
            before = now;
        }
        return false;
    }

    /// The percentage of a core during the next `window`, without the JIT compiler.
    double cpuPercent(Duration window) throws IOException, InterruptedException {
        brokers.requireAlive();
        CpuReading start = CpuReading.of(brokers.processes());
        Thread.sleep(window);
        brokers.requireAlive();
        return CpuReading.of(brokers.processes()).percentSince(start);
    }

    /// The blocks of the data directory, as `du` counts them.
    double diskKibibytes() throws IOException, InterruptedException {
        // Kafka renames the directory of a deleted partition, and removes it later.
        List<String> command = new ArrayList<>(List.of("du", "-skc", "--exclude=*-delete"));
        brokers.dataDirectories().forEach(directory -> command.add(directory.toString()));
        // Its exit code is 1 if a file disappears meanwhile, but the total is right.
        Process du =
                new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
        try {
            if (!du.waitFor(Await.TIMEOUT)) {
                throw new IOException(
                        "du has not ended in %s s".formatted(Await.TIMEOUT.toSeconds()));
            }
            String output = new String(du.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (output.isBlank()) {
                throw new IOException("there is no output from " + String.join(" ", command));
            }
            return perNode(Double.parseDouble(output.lines().toList().getLast().split("\\s")[0]));
        } finally {
            du.destroyForcibly();
        }
    }

    double anonymousMebibytes() throws IOException {
        return perNode(ResidentMemory.mebibytes(brokers.processes()));
    }

    double residentMebibytes() throws IOException {
        long kibibytes = 0;
        for (long process : brokers.processes()) {
            kibibytes +=
                    Files.readAllLines(Path.of("/proc", String.valueOf(process), "status")).stream()
                            .filter(line -> line.startsWith("VmRSS:"))
                            .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                            .sum();
        }
        return perNode(kibibytes / 1024.0);
    }

    double openFiles() throws IOException {
        long count = 0;
        for (long process : brokers.processes()) {
            try (Stream<Path> files = Files.list(Path.of("/proc", String.valueOf(process), "fd"))) {
                count += files.count();
            }
        }
        return Math.rint(perNode((double) count));
    }

    private double perNode(double total) {
        return total / brokers.processes().size();
    }
}
