package proglog.topics.decisions;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import proglog.consensus.ClusterNode;

/// A machine: its disk, and the process that runs on it, if one does.
final class SimulatedNode {

    /// The last `ClusterFormat` without births.
    static final int EARLIER_FORMAT = 7;

    final int index;
    final String name;
    final ClusterNode address;

    SimulatedDisk disk = new SimulatedDisk();
    int format; // of the next process
    int failureOdds; // one of so many actions fails; 0 for none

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

    /// Whether the next part of an action fails.
    boolean fails() {
        return failureOdds > 0 && cluster.random.nextInt(failureOdds) == 0;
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
