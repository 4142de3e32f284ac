package proglog.bench.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import proglog.bench.AskedProcess;
import proglog.bench.Figure;
import proglog.bench.Measurement;
import proglog.bench.Numbers;
import proglog.bench.Samples;
import proglog.bench.Scale;
import proglog.bench.Scratch;
import proglog.bench.Workload;
import proglog.storage.PortableFiles;

/// Compares opening a large log after a kill with opening an empty one, each in a JVM with a heap
/// of 64 MiB. For one thread only.
final class RecoveryTime implements Measurement {

    private static final double MIB = 1 << 20;

    private final List<LogOpener.Answer> large = new ArrayList<>();
    private final List<LogOpener.Answer> empty = new ArrayList<>();

    @Override
    public List<Figure> run(Scratch scratch, Scale scale) throws IOException {
        Path directory = scratch.next();
        Path small = scratch.next();
        try {
            // Almost full, so that recovery must read the whole last segment.
            open(directory, scale, scale.openBytes() - Workload.BATCH_BYTES);
            for (int round = 0; round < Math.min(5, scale.rounds()); round++) {
                large.add(open(directory, scale, 0));
                empty.add(open(small, scale, 0));
                PortableFiles.deleteTree(small);
            }
        } finally {
            PortableFiles.deleteTree(directory);
            PortableFiles.deleteTree(small);
        }
        return List.of(time(), heap());
    }

    private static LogOpener.Answer open(Path directory, Scale scale, long fillBytes)
            throws IOException {
        try (AskedProcess process =
                AskedProcess.start(
                        List.of("-Xmx64m"),
                        LogOpener.class,
                        List.of(directory, scale.segmentBytes(), fillBytes))) {
            return LogOpener.Answer.parse(process.answer());
        }
    }

    private Figure time() {
        Map<String, Double> details = new LinkedHashMap<>();
        details.put("openMillis", Samples.median(large, a -> a.openNanos() / 1e6));
        details.put("openEmptyMillis", Samples.median(empty, a -> a.openNanos() / 1e6));
        details.put("segments", (double) large.getLast().segments());
        details.put("storeMiB", large.getLast().storeBytes() / MIB);
        return Figure.of(
                "open-after-kill",
                "opening a log of %s GiB after a kill, over opening an empty log"
                        .formatted(Numbers.show(large.getLast().storeBytes() / MIB / 1024)),
                "s",
                differences(a -> a.openNanos() / 1e9),
                details);
    }

    private Figure heap() {
        Map<String, Double> details = new LinkedHashMap<>();
        details.put("heapMiB", Samples.median(large, a -> a.heapBytes() / MIB));
        details.put("heapEmptyMiB", Samples.median(empty, a -> a.heapBytes() / MIB));
        return Figure.of(
                "heap-of-large-log",
                "heap used by a process with -Xmx64m and a log of %s GiB, over one with an empty log"
                        .formatted(Numbers.show(large.getLast().storeBytes() / MIB / 1024)),
                "MiB",
                differences(a -> a.heapBytes() / MIB),
                details);
    }

    private Samples differences(ToDoubleFunction<LogOpener.Answer> value) {
        double[] differences = new double[large.size()];
        for (int i = 0; i < differences.length; i++) {
            differences[i] = value.applyAsDouble(large.get(i)) - value.applyAsDouble(empty.get(i));
        }
        return Samples.of(differences);
    }
}
