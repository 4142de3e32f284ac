package proglog.torture;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Measures the files of the regular nodes every second. For one thread only.
final class DiskWatch {

    private static final int PAUSE_MILLIS = 1_000;

    // Files that a node has set aside are the operator's to delete. Partitions have other limits,
    // and the reserve for deleting them has a fixed size.
    private static final String NOT_COUNTED = "(damaged|logs/).*|reserve";

    private final List<TortureNode> nodes;
    private final DiskBudget budget;
    private final ClientContext context;
    private final ViolationLog violations;
    private final Set<String> reported = new HashSet<>();

    DiskWatch(
            List<TortureNode> nodes,
            DiskBudget budget,
            ClientContext context,
            ViolationLog violations) {
        this.nodes = nodes;
        this.budget = budget;
        this.context = context;
        this.violations = violations;
    }

    /// Measures until the run is over. Reports each node once.
    void run() throws IOException, InterruptedException {
        while (context.pause(PAUSE_MILLIS)) {
            for (TortureNode node : nodes) {
                if (context.sickness().hasBeenWell(node.name(), HealthChecks.GRACE)) {
                    long bytes = bytes(node.disk().data());
                    context.figures().raise("most KiB on the disk of a healthy node", bytes / 1024);
                    HealthChecks.disk(context.sickness(), node.name(), bytes, budget)
                            .filter(_ -> reported.add(node.name()))
                            .ifPresent(violations::add);
                }
            }
        }
    }

    /// The [#bytes] below `data` in MiB, as a measure of progress.
    static long mebibytes(Path data) {
        try {
            return bytes(data) / DiskBudget.MEBIBYTE;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /// The size of the files below `data`, which may come and go meanwhile. A file with several
    /// links counts once.
    static long bytes(Path data) throws IOException {
        Map<Object, Long> sizes = new HashMap<>();
        Files.walkFileTree(
                data,
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult preVisitDirectory(
                            Path directory, BasicFileAttributes attributes) {
                        return (data.relativize(directory) + "/").matches(NOT_COUNTED)
                                ? FileVisitResult.SKIP_SUBTREE
                                : FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                        if (!data.relativize(file).toString().matches(NOT_COUNTED)) {
                            sizes.put(attributes.fileKey(), attributes.size());
                        }
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFileFailed(Path file, IOException gone) {
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult postVisitDirectory(
                            Path directory, @Nullable IOException gone) {
                        return FileVisitResult.CONTINUE;
                    }
                });
        return sizes.values().stream().mapToLong(Long::longValue).sum();
    }
}
