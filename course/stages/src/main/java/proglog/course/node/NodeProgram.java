package proglog.course.node;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// What runs in the process of each node. Immutable.
///
/// @param main a class whose `main` passes its arguments to [Launcher#run]
/// @param flags further flags of the JVM
public record NodeProgram(String main, List<Path> classPath, List<String> flags) {

    /// The system property that lowers the `snapshotBytes` of a node's Raft.
    static final String SNAPSHOT_BYTES = "proglog.course.snapshotBytes";

    public NodeProgram {
        classPath = List.copyOf(classPath);
        flags = List.copyOf(flags);
    }

    /// The same program, whose Raft log grows by at most `bytes` between two snapshots.
    public NodeProgram withSnapshotsEvery(long bytes) {
        return with(List.of("-D" + SNAPSHOT_BYTES + "=" + bytes));
    }

    /// The same program on a JVM with the flags in `file`, and with the optimizing compiler. It
    /// starts more slowly, and runs faster.
    public NodeProgram withFlagsOf(Path file) {
        return with(List.of("-XX:TieredStopAtLevel=4", "-XX:-UseSerialGC", "@" + file));
    }

    private NodeProgram with(List<String> more) {
        return new NodeProgram(
                main, classPath, Stream.concat(flags.stream(), more.stream()).toList());
    }
}
