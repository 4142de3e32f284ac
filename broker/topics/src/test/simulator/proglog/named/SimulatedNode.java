package proglog.named;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import proglog.consensus.ClusterNode;

/// A machine: its disk, and the process that runs on it, if one does.
final class SimulatedNode {

    /// The [ClusterFormat] of the last release.
    static final int LAST_RELEASE = 7;

    final int index;
    final String name;
    final ClusterNode address;

    SimulatedDisk disk = new SimulatedDisk();
    int format; // of the next process

    private final SimulatedCluster cluster;
    private @Nullable SimulatedProcess process;

    SimulatedNode(SimulatedCluster cluster, int index, int format) {
        this.cluster = cluster;
        this.index = index;
        this.format = format;
        this.name = "n" + (index + 1);
        this.address = new ClusterNode(name, name + ":8401", name + ":8400");
    }

    @Nullable SimulatedProcess process() {
        return process;
    }

    /// Whether it has a process that is not paused.
    boolean isRunning() {
        return process != null && process.cpu.isRunning();
    }

    Optional<SimulatedRaft> member(long id) {
        return process == null ? Optional.empty() : process.member(id);
    }

    void start() {
        if (process == null) {
            cluster.story.tell(Story.CLUSTER, () -> name + " starts, with format " + format);
            process = new SimulatedProcess(cluster, this);
            process.start();
        }
    }

    void kill() {
        if (process != null) {
            process.cpu.kill();
            process = null;
        }
    }
}
