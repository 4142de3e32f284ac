package proglog.torture;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import proglog.torture.progress.Patience;
import proglog.torture.progress.RunQueue;

/// Gives the nodes of a run an archive of parsed classes, as the image and `./proglog up` do with
/// their ahead-of-time cache. Without one, most of a restart would be class loading.
final class ClassArchive {

    private ClassArchive() {}

    /// Starts and stops one node in `directory`, which writes the archive, and returns the settings
    /// that use it. Java archives only jars, so a program with other classes stays as it is.
    static TortureSettings addTo(TortureSettings settings, Path directory)
            throws IOException, InterruptedException {
        NodeProgram program = settings.program();
        if (!program.classPath().stream().allMatch(place -> place.toString().endsWith(".jar"))) {
            return settings;
        }
        Path archive = directory.resolve("nodes.jsa");
        TortureSettings writing = with(settings, "-XX:ArchiveClassesAtExit=" + archive);
        Capabilities bare = new Capabilities(Set.of(FaultKind.Need.NOTHING), List.of());
        try (TortureCluster cluster =
                        TortureCluster.prepare(writing, directory.resolve("rehearsal"), bare);
                RunQueue queue = RunQueue.start(System::nanoTime)) {
            Patience patience = new Patience(queue.time(), Patience.RECOVERY);
            TortureNode node = cluster.voters().getFirst();
            node.startUpgraded(NodeStarter.Mode.BOOTSTRAP);
            var _ = patience.await(() -> !node.isRunning() || isUp(node));
            var _ = node.stop(patience);
        }
        return with(settings, "-XX:SharedArchiveFile=" + archive); // Java ignores a missing one
    }

    private static TortureSettings with(TortureSettings settings, String flag) {
        NodeProgram program = settings.program();
        List<String> java =
                Stream.concat(Stream.of(flag, "-Xlog:cds=off"), program.java().stream()).toList();
        return settings.with(
                settings.kinds(),
                settings.timing(),
                new NodeProgram(program.classPath(), java, program.options()));
    }

    private static boolean isUp(TortureNode node) {
        try {
            return Files.readString(node.logFile()).contains("is up");
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
