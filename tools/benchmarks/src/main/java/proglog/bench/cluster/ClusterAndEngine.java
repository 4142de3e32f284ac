package proglog.bench.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import proglog.bench.Scratch;
import proglog.consensus.Main;

/// A cluster and the bare engine: one is idle while the other is measured. For one thread only.
record ClusterAndEngine(BenchCluster cluster, BareEngine bare, boolean isRecorded)
        implements AutoCloseable {

    /// Starts both with more flags for Java, and records the leader and a follower into the
    /// directory `recordings`, if any.
    static ClusterAndEngine start(
            String name, Scratch scratch, List<String> flags, Optional<Path> recordings)
            throws IOException, InterruptedException {
        BenchCluster cluster = BenchCluster.start(scratch.next(), flags, Main.class, List.of());
        try {
            BareEngine bare = BareEngine.start(scratch.next(), flags);
            ClusterAndEngine both = new ClusterAndEngine(cluster, bare, recordings.isPresent());
            if (recordings.isPresent()) {
                both.record(name, Files.createDirectories(recordings.get()));
            }
            return both;
        } catch (IOException | InterruptedException | RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    private void record(String name, Path recordings) throws IOException, InterruptedException {
        cluster.leader().process().record(recordings.resolve(name + "-leader.jfr"));
        cluster.followers().getFirst().process().record(recordings.resolve(name + "-follower.jfr"));
    }

    /// Writes the recordings; the nodes keep running.
    void endRecording() throws IOException, InterruptedException {
        if (isRecorded) {
            cluster.leader().process().endRecording();
            cluster.followers().getFirst().process().endRecording();
        }
    }

    @Override
    public void close() {
        bare.close();
        cluster.close();
    }
}
