package proglog.course.client;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.SequenceInputStream;
import java.nio.channels.Channels;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import proglog.Bytes;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;
import proglog.consensus.ClusterNode;
import proglog.consensus.Leadership;
import proglog.consensus.NotLeaderException;
import proglog.consensus.StateMachine;
import proglog.course.StubRaft;

/// Stands in for Raft on one server: a command is committed at once, and the script names the
/// leader. For many threads; the cluster is the lock.
final class ScriptedRaft extends StubRaft {

    // Long enough for a server that does not wait for the barrier to answer too early.
    private static final long BARRIER_MILLIS = 50;

    private final ScriptedCluster cluster;
    private final ScriptedServer server;
    private final StateMachine<Long> machine;
    private int applied; // how many of the cluster's commands
    volatile List<ClusterNode> nodes = ScriptedCluster.NODES; // the members that it knows of

    /// The state of a machine after `applied` commands.
    ///
    /// @param readBytes the most that one read of it returns
    record Snapshot(int applied, Bytes state, int readBytes) {}

    ScriptedRaft(ScriptedCluster cluster, ScriptedServer server, StateMachine<Long> machine) {
        this.cluster = cluster;
        this.server = server;
        this.machine = machine;
    }

    @Override
    public CompletableFuture<Long> propose(long term, Bytes command) {
        if (command.isEmpty() || command.byteAt(0) < 0) {
            throw new IllegalArgumentException(
                    "a command begins with a byte from 0 to 127: " + command);
        }
        synchronized (cluster) {
            Leadership known = leadership();
            if (!known.isSelf() || known.term() != term) {
                return CompletableFuture.failedFuture(
                        new NotLeaderException(server.name(), known.leader()));
            }
            if (server.isCutOff()) {
                return CompletableFuture.failedFuture(
                        new OutcomeUnknownException("no majority has responded"));
            }
            return CompletableFuture.completedFuture(cluster.commit(command, this));
        }
    }

    /// Applies the committed commands that are missing here, and returns the last result.
    long catchUp() {
        synchronized (cluster) {
            long result = -1;
            for (Bytes command : cluster.commands(applied)) {
                applied++;
                try {
                    result = machine.apply(applied, command);
                } catch (RuntimeException failure) {
                    cluster.thrown(failure);
                    throw failure;
                }
            }
            return result;
        }
    }

    Snapshot save(int readBytes) throws IOException {
        var state = new ByteArrayOutputStream();
        machine.snapshot(Channels.newOutputStream(Channels.newChannel(state))); // close counts
        return new Snapshot(applied, Bytes.wrap(state.toByteArray()), readBytes);
    }

    void restore(Snapshot snapshot) throws IOException {
        byte[] state = snapshot.state().toByteArray();
        List<ByteArrayInputStream> reads = new ArrayList<>();
        for (int from = 0; from < state.length; from += snapshot.readBytes()) {
            reads.add(new ByteArrayInputStream(state, from, snapshot.readBytes()));
        }
        machine.restore(new SequenceInputStream(Collections.enumeration(reads)));
        applied = snapshot.applied();
    }

    @Override
    public CompletableFuture<Void> barrier() {
        return CompletableFuture.runAsync(
                () -> {
                    if (server.isCutOff()) {
                        throw new LogUnavailableException("no majority has responded");
                    }
                    catchUp();
                },
                CompletableFuture.delayedExecutor(BARRIER_MILLIS, MILLISECONDS));
    }

    @Override
    public Leadership leadership() {
        return server.leadership();
    }

    @Override
    public List<ClusterNode> nodes() {
        return nodes;
    }

    @Override
    public Registration listen(Consumer<Leadership> listener) {
        return server.listen(listener);
    }
}
