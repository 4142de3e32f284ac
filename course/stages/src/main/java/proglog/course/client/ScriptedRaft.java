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
import java.util.concurrent.atomic.AtomicInteger;
import proglog.Bytes;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;
import proglog.consensus.ClusterNode;
import proglog.consensus.Leadership;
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
    private final AtomicInteger rounds = new AtomicInteger();
    private int applied; // how many of the cluster's commands

    /// The state of a machine after `applied` commands.
    ///
    /// @param readBytes the most that one read of it returns
    record Snapshot(int applied, Bytes state, int readBytes) {}

    ScriptedRaft(ScriptedCluster cluster, ScriptedServer server, StateMachine<Long> machine) {
        super(server.name());
        this.cluster = cluster;
        this.server = server;
        this.machine = machine;
        list(ScriptedCluster.NODES);
        follow(server.leadership());
    }

    /// From now on this server knows just these voters.
    void list(List<ClusterNode> voters) {
        learn(voters).join();
    }

    void follow(Leadership next) {
        learn(next).join();
    }

    @Override
    protected CompletableFuture<Long> replicate(Bytes command) {
        rounds.incrementAndGet();
        synchronized (cluster) {
            if (server.isCutOff()) {
                return CompletableFuture.failedFuture(
                        new OutcomeUnknownException("no majority has responded"));
            }
            return CompletableFuture.completedFuture(cluster.commit(command, this));
        }
    }

    /// Its proposals and barriers so far. Each costs a real Raft a round trip to a majority.
    int rounds() {
        return rounds.get();
    }

    /// Applies the committed commands that are missing here, and returns the last result.
    long catchUp() {
        synchronized (cluster) {
            long result = -1;
            for (Bytes command : cluster.commands(applied)) {
                applied++;
                try {
                    result = apply(machine, applied, command);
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
    protected CompletableFuture<Void> confirm() {
        boolean timesOut = rounds.incrementAndGet() % 2 == 0; // a real one fails in both ways
        return CompletableFuture.runAsync(
                () -> {
                    if (server.isCutOff()) {
                        throw timesOut
                                ? new OutcomeUnknownException("no majority has responded")
                                : new LogUnavailableException("no majority has responded");
                    }
                    catchUp();
                },
                CompletableFuture.delayedExecutor(BARRIER_MILLIS, MILLISECONDS));
    }
}
