package proglog.agent;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import proglog.Bytes;
import proglog.consensus.ClusterIdentity;
import proglog.consensus.EngineKind;
import proglog.consensus.PositionCommand;
import proglog.consensus.jraft.NodeFiles;
import proglog.consensus.jraft.NodeFiles.Held;
import proglog.topics.StoppedClock;
import proglog.topics.StoppedTopics;

/// Restores and recovers a node that is not running. Immutable.
///
/// @param config the node's configuration
public record Restore(AgentConfig config) {

    /// Creates the first node of a new cluster from a backup; other nodes can join it. The data
    /// directory must be empty, and is empty again after a failure.
    public String from(Path backup) throws IOException {
        return from(BackupSource.of(backup));
    }

    /// The same from a file or a pipe.
    public String from(BackupSource backup) throws IOException {
        requireJRaft();
        DataDirectory data = new DataDirectory(config.data());
        data.prepare();
        NodeFiles files = new NodeFiles(config.data());
        Path incoming = files.beginRestore();
        return data.clearIfFails(() -> restore(backup, files, incoming));
    }

    private String restore(BackupSource backup, NodeFiles files, Path incoming) throws IOException {
        String contents = BackupCheck.unpack(backup, incoming);
        List<Bytes> commands = new ArrayList<>(PartitionBackups.restore(incoming, namedLogs()));
        commands.add(PositionCommand.newLogId());
        commands.add(StoppedClock.command());
        ClusterIdentity.draw("restored").write(config.data());
        var _ = files.finishRestore(config.node().consensus(), config.node().clusterId(), commands);
        String warnings = setSharedFilesAside();
        clock().date();
        return "restored %s into %s, node '%s' of cluster '%s'%s"
                .formatted(
                        contents,
                        config.data(),
                        config.node().self().name(),
                        config.node().clusterId(),
                        warnings);
    }

    /// Makes the node the only voter of a new cluster with its current records. The cluster gets
    /// the configured id, or if that is unchanged, the old id with the next number.
    public String recover() throws IOException {
        requireJRaft();
        NodeFiles files = new NodeFiles(config.data());
        String former = files.clusterId();
        String next = nextId(former);
        List<Bytes> commands = new ArrayList<>(namedLogs().afterRecovery());
        commands.add(StoppedClock.command());
        String warnings = setSharedFilesAside();
        Held held = files.recover(config.node().consensus(), next, commands);
        clock().date();
        // A cluster whose clients use only topics has an empty default log.
        String records = held.offsets().isEmpty() ? "" : ", with the records " + held.offsets();
        return "node '%s' is the only voter of cluster '%s' (formerly '%s')%s%s"
                .formatted(config.node().self().name(), next, former, records, warnings);
    }

    private String setSharedFilesAside() throws IOException {
        return namedLogs().setSharedFilesAside().stream()
                .map(System.lineSeparator()::concat)
                .collect(Collectors.joining());
    }

    /// A line that names the identity which a restore or a recovery has given the new cluster.
    public String identity() throws IOException {
        return "the new cluster is %s, and rejects the nodes of any other; only nodes with empty data directories can join it"
                .formatted(
                        ClusterIdentity.read(config.data())
                                .qualify(new NodeFiles(config.data()).clusterId()));
    }

    /// Lines that name the users and rules which a restore or a recovery has put in force, and
    /// which may include revoked ones. None if there are none.
    public List<String> access() {
        return RevivedAccess.lines(namedLogs());
    }

    /// Lines that say how long deletion by age waits after a restore or a recovery, what is then
    /// due, and how to keep it.
    public List<String> expiry() {
        return clock().report(config.offsetsRetention());
    }

    /// Describes how much of the log the node has, for comparison with the other surviving nodes.
    public String comparison() throws IOException {
        requireJRaft();
        return LastEntries.of(config.node().consensus());
    }

    /// The id of the cluster after [#recover].
    public String nextId() throws IOException {
        return nextId(new NodeFiles(config.data()).clusterId());
    }

    private String nextId(String former) {
        String configured = config.node().clusterId();
        if (!configured.equals(former)) {
            return configured;
        }
        int dash = former.lastIndexOf('-');
        String number = former.substring(dash + 1);
        return dash > 0 && number.matches("\\d{1,8}")
                ? former.substring(0, dash + 1) + (Integer.parseInt(number) + 1)
                : former + "-2";
    }

    private StoppedClock clock() {
        return new StoppedClock(config.node().consensus());
    }

    private StoppedTopics namedLogs() {
        return new StoppedTopics(config.node().consensus());
    }

    private void requireJRaft() throws IOException {
        if (config.node().engine() != EngineKind.JRAFT) {
            throw new IOException("only the files of the engine jraft can be restored");
        }
    }
}
