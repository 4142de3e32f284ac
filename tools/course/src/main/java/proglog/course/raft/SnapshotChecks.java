package proglog.course.raft;

import static proglog.course.raft.RealNodes.propose;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Bytes;
import proglog.Deadline;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.ConsensusStats;
import proglog.consensus.StateMachine;
import proglog.course.Engines;
import proglog.course.Story;
import proglog.raft.Output;
import proglog.raft.PersistentState;
import proglog.raft.RaftConfig;
import proglog.raft.RaftCore;
import proglog.raft.RaftDriver;
import proglog.raft.RaftServer;
import proglog.raft.VoterSet;

/// Stage 8w: snapshots replace the log, in the simulator, in memory and on real nodes.
public abstract class SnapshotChecks extends RaftChecks {

    private static final int KIB = 1024;
    private static final int STATE_BYTES = 5 * KIB * KIB; // more than fits into a gRPC message
    private static final int ENTRIES = 300;
    private static final int ROUNDS = 4; // a node takes a snapshot in each
    private static final int COMMANDS = 40; // of 4 KiB, in a round
    private static final String ADVICE =
            "Does a leader send its snapshot to a follower that needs a discarded entry, and again"
                    + " until it is acknowledged? Does a server begin with start.snapshot()?";

    protected SnapshotChecks(RaftServer.Factory factory) {
        super("8w", factory);
    }

    @BeforeEach
    final void requireSnapshots() {
        if (!onlyVoter().takesSnapshots()) {
            throw new Story(
                    "Your Raft keeps its whole log, so no node asks it to compact.",
                    List.of(),
                    "Begin stage 8w: let MyRaft implement RaftServer.WithSnapshots in place of"
                            + " RaftServer.");
        }
    }

    private RaftCore onlyVoter() {
        var disk = PersistentState.initial(VoterSet.of("a"));
        return RaftDriver.of(factory)
                .start("a", disk, RaftConfig.DEFAULT, new SplittableRandom(0), 0);
    }

    @Test
    void freesTheMemoryOfDiscardedEntries() {
        requireNoEarlierFailure();
        RaftCore raft = onlyVoter();
        passAnElectionTimeout(raft);
        List<Reference<Bytes>> commands = new ArrayList<>();
        for (int i = 0; i < ENTRIES; i++) {
            commands.add(proposeAndForget(raft, "command " + i));
        }
        passAnElectionTimeout(raft);
        raft.compact(raft.snapshot(raft.commitIndex(), Bytes.utf8("state")));
        passAnElectionTimeout(raft);
        boolean isFreed =
                Deadline.after(Duration.ofSeconds(2))
                        .poll(Duration.ofMillis(200), () -> reachable(commands) <= ENTRIES / 10);
        if (!isFreed) {
            throw new Story(
                    "%s discarded entries are still in memory, so a node would run out of it."
                            .formatted(reachable(commands)),
                    List.of(
                            "a is the only voter, and gets %s commands".formatted(ENTRIES),
                            "a compacts its log up to index " + raft.commitIndex(),
                            "the garbage collector runs"),
                    "What still refers to them? A subList is a view, which keeps the whole list.");
        }
        passAnElectionTimeout(raft); // so the server itself was still in use
    }

    private static Reference<Bytes> proposeAndForget(RaftCore raft, String text) {
        Bytes command = Bytes.utf8(text);
        var _ = raft.propose(command);
        return new WeakReference<>(command);
    }

    private static void passAnElectionTimeout(RaftCore raft) {
        for (int i = 0; i <= 2 * RaftServer.ELECTION_TICKS + 1; i++) {
            raft.tick(raft.wakeAtMillis());
            Output output = raft.output();
            raft.stored(output);
        }
    }

    private static long reachable(List<Reference<Bytes>> commands) {
        System.gc();
        return commands.stream().filter(command -> command.get() != null).count();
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
                real.step("b becomes a voter, with an empty log", () -> a.addVoter(nodes.get(1)));
                real.step("b waits at a barrier", b::barrier);
                requireFromSnapshot(real, "b", joined, first.count().get());
            }
            Counter restarted = new Counter();
            try (var a = real.start(founder, restarted)) {
                real.step("a restarts, and waits at a barrier", a::barrier);
                requireFromSnapshot(real, "a", restarted, first.count().get());
            }
        }
    }

    private static void fill(RealNodes real, Consensus<Long> a) {
        for (int round = 0; round < ROUNDS; round++) {
            real.step("a commits %s commands".formatted(COMMANDS), () -> proposeMany(a));
            real.step("a takes a snapshot of 5 MiB", a::snapshot);
        }
        ConsensusStats log = a.stats();
        if (log.lastIndex() - log.firstIndex() > 2L * COMMANDS) {
            throw real.story(
                    "The disk of a still has the indexes %s to %s."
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
                    "%s has %s of %s commands, and %s of them from a snapshot."
                            .formatted(name, machine.count(), commands, machine.restored()),
                    ADVICE);
        }
    }
}
