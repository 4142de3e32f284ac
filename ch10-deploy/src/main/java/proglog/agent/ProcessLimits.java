package proglog.agent;

import com.google.common.base.Suppliers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import proglog.limits.RequestMemory;

/// Measures the limits that the whole process shares. Thread-safe.
final class ProcessLimits {

    // The kernel lists each file and mapping, of which a node may have tens of thousands.
    private final Supplier<Map<String, Double>> ofKernel =
            Suppliers.memoizeWithExpiration(ProcessLimits::ofKernel, Duration.ofMinutes(1));

    /// The used fraction of each limit, by its name.
    Map<String, Double> usage() {
        RequestMemory memory = RequestMemory.ofProcess();
        Map<String, Double> all = new HashMap<>(ofKernel.get());
        all.put("request_memory", (double) memory.reserved() / memory.limit());
        return all;
    }

    private static Map<String, Double> ofKernel() {
        try (Stream<Path> files = Files.list(Path.of("/proc/self/fd"));
                Stream<String> mappings =
                        Files.lines(Path.of("/proc/self/maps"), StandardCharsets.ISO_8859_1)) {
            String maxMappings =
                    Files.readAllLines(Path.of("/proc/sys/vm/max_map_count")).getFirst();
            return Map.of(
                    "open_files",
                            (double) files.count() / ReplicaCapacity.ofThisProcess().openFiles(),
                    "memory_mappings", mappings.count() / Double.parseDouble(maxMappings));
        } catch (IOException failure) { // only Linux has these files
            boolean isExhausted =
                    String.valueOf(failure.getMessage()).contains("Too many open files");
            return isExhausted ? Map.of("open_files", 1.0) : Map.of();
        }
    }
}
