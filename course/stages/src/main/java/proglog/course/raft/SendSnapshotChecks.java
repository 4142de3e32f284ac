package proglog.course.raft;

import static proglog.course.raft.RealNodes.propose;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Bytes;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.ConsensusStats;
import proglog.consensus.StateMachine;
import proglog.course.Engines;
import proglog.raft.RaftServer;

/// Stage send-snapshots: a follower catches up by a snapshot, in the simulator and on real nodes.
public abstract class SendSnapshotChecks extends RaftChecks {

    private static final int KIB = 1024;
    private static final int STATE_BYTES = 5 * KIB * KIB; // more than fits into a gRPC message
    private static final int ROUNDS = 4; // a node takes a snapshot in each
    private static final int COMMANDS = 40; // of 4 KiB, in a round
    private static final String ADVICE =
            "Does a leader send its snapshot to a follower that needs a discarded entry, and again"
                    + " until it is acknowledged? Does a server begin with start.snapshot()?";

    protected SendSnapshotChecks(RaftServer.Factory factory) {
        super("send-snapshots", factory);
    }

    @BeforeEach
    final void requireSnapshots() {
        SnapshotChecks.requireSnapshotsOf(factory);
    }

    /// Counts its commands. Its snapshot is that number, and megabytes that follow from it.
    private record Counter(AtomicLong count, AtomicLong restored) implements StateMachine<Long> {

        Counter() {
            this(new AtomicLong(), new AtomicLong());
        }

        @Override
        public Long apply(long index, Bytes command) {
            return count.incrementAndGet();
        }

        @Override
        public void snapshot(OutputStream target) throws IOException {
            new DataOutputStream(target).writeLong(count.get());
            target.write(filling());
        }

        @Override
        public void restore(InputStream source) throws IOException {
            count.set(new DataInputStream(source).readLong());
            restored.set(count.get());
            if (!Arrays.equals(source.readAllBytes(), filling())) {
                throw new IOException("the snapshot is not the one that was taken");
            }
        }

        private byte[] filling() {
            byte[] bytes = new byte[STATE_BYTES];
            new SplittableRandom(count.get()).nextBytes(bytes);
            return bytes;
        }
    }

    @Test
    @Tag("long")
    void keepsARealLogShortAndCatchesUpBySnapshot(@TempDir Path folder) throws IOException {
        requireNoEarlierFailure();
        List<ClusterNode> nodes = Engines.localNodes("a", "b");
        var real = new RealNodes(factory, folder, ADVICE);
        ConsensusConfig founder =
                real.newNode(nodes.get(0), nodes.subList(0, 1)).withFiles(64 * KIB, 128 * KIB);
        Counter first = new Counter();
        Counter joined = new Counter();
        try (var b = real.start(real.newNode(nodes.get(1), List.of()), joined)) {
            try (var a = real.start(founder, first)) {
                fill(real, a);
                real.step("`b` becomes a voter, with an empty log", () -> a.addVoter(nodes.get(1)));
                real.step("`b` waits at a barrier", b::barrier);
                requireFromSnapshot(real, "b", joined, first.count().get());
            }
            Counter restarted = new Counter();
            try (var a = real.start(founder, restarted)) {
                real.step("`a` restarts, and waits at a barrier", a::barrier);
                requireFromSnapshot(real, "a", restarted, first.count().get());
            }
        }
    }

    private static void fill(RealNodes real, Consensus<Long> a) {
        for (int round = 0; round < ROUNDS; round++) {
            real.step("`a` commits %s commands".formatted(COMMANDS), () -> proposeMany(a));
            real.step("`a` takes a snapshot of 5 MiB", a::snapshot);
        }
        ConsensusStats log = a.stats();
        if (log.lastIndex() - log.firstIndex() > 2L * COMMANDS) {
            throw real.story(
                    "The disk of `a` still has the indexes %s to %s."
                            .formatted(log.firstIndex(), log.lastIndex()),
                    "Does the server apply every committed entry?");
        }
    }

    private static Future<Long> proposeMany(Consensus<Long> node) {
        Bytes command = Bytes.wrap(new byte[4 * KIB]);
        for (int i = 1; i < COMMANDS; i++) {
            var _ = propose(List.of(node), command);
        }
        return propose(List.of(node), command);
    }

    private static void requireFromSnapshot(
            RealNodes real, String name, Counter machine, long commands) {
        if (machine.restored().get() == 0 || machine.count().get() != commands) {
            throw real.story(
                    "`%s` has %s of %s commands, and %s of them from a snapshot."
                            .formatted(name, machine.count(), commands, machine.restored()),
                    ADVICE);
        }
    }
}
