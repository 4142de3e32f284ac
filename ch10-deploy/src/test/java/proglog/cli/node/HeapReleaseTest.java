package proglog.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.lang.ref.Reference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Deadline;

/// Holds [HeapRelease] to the G1 of this JDK, in a process of its own.
@Tag("seconds")
final class HeapReleaseTest {

    @TempDir Path directory;

    /// Leaves 50 MiB alive, spread over 400 MiB of the old generation.
    static final class Node {

        private Node() {}

        public static void main(String[] args) {
            HeapRelease.find().ifPresent(Node::shrink);
        }

        private static void shrink(HeapRelease release) {
            byte[][] blocks = new byte[400 * 64][16 * 1024];
            System.gc();
            for (int i = 0; i < blocks.length; i++) {
                blocks[i] = blocks[i - i % 8];
            }
            try {
                release.shrink();
            } finally {
                Reference.reachabilityFence(blocks);
            }
            var jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            System.out.println(release.size().committed() >> 20);
            System.out.println(jvm.getVMOption("G1PeriodicGCInterval").getValue());
            System.out.println(jvm.getVMOption("MaxHeapFreeRatio").getValue());
        }
    }

    private List<String> run(String... flags) throws Exception {
        List<String> path = new ArrayList<>();
        for (Class<?> type : List.of(Node.class, HeapRelease.class, Deadline.class)) {
            path.add(
                    Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI())
                            .toString());
        }
        List<String> command = new ArrayList<>(List.of(flags));
        command.addFirst(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(
                List.of(
                        "-Xmx768m",
                        "-cp",
                        String.join(File.pathSeparator, path),
                        Node.class.getName()));
        Path output = directory.resolve("output");
        Path errors = directory.resolve("errors");
        Process node =
                new ProcessBuilder(command)
                        .redirectOutput(output.toFile())
                        .redirectError(errors.toFile())
                        .start();
        try {
            assertThat(node.waitFor(90, TimeUnit.SECONDS)).isTrue();
            assertThat(node.exitValue()).as(Files.readString(errors)).isZero();
            return Files.readAllLines(output);
        } finally {
            node.destroyForcibly();
        }
    }

    @Test
    @Tag("long")
    void returnsTheGarbageBetweenLiveObjectsAndRestoresTheFlags() throws Exception {
        List<String> after = run("-XX:+UseG1GC");

        assertThat(Integer.parseInt(after.getFirst())).as("the heap in MiB").isLessThan(250);
        assertThat(after).endsWith("0", "70");
    }

    @Test
    void leavesTheHeapToTheOperatorsFlagsAndToAnotherCollector() throws Exception {
        assertThat(run("-XX:+UseG1GC", "-XX:MaxHeapFreeRatio=70")).isEmpty();
        assertThat(run("-XX:+UseSerialGC")).isEmpty();
    }
}
