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
        String flag = "-D" + SNAPSHOT_BYTES + "=" + bytes;
        return new NodeProgram(
                main, classPath, Stream.concat(flags.stream(), Stream.of(flag)).toList());
    }
}
