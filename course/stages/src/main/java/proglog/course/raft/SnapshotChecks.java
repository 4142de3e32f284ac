package proglog.course.raft;

import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import proglog.Bytes;
import proglog.Deadline;
import proglog.course.Story;
import proglog.raft.Output;
import proglog.raft.PersistentState;
import proglog.raft.RaftConfig;
import proglog.raft.RaftCore;
import proglog.raft.RaftDriver;
import proglog.raft.RaftServer;
import proglog.raft.VoterSet;

/// Stage snapshots: snapshots replace the log, in the simulator and in memory.
public abstract class SnapshotChecks extends RaftChecks {

    private static final int ENTRIES = 300;

    protected SnapshotChecks(RaftServer.Factory factory) {
        super("snapshots", factory);
    }

    @BeforeEach
    final void requireSnapshots() {
        requireSnapshotsOf(factory);
    }

    static void requireSnapshotsOf(RaftServer.Factory factory) {
        if (!onlyVoter(factory).takesSnapshots()) {
            throw new Story(
                    "Your Raft keeps its whole log, so no node asks it to compact.",
                    List.of(),
                    "Begin stage snapshots: let MyRaft implement RaftServer.WithSnapshots in place"
                            + " of RaftServer.");
        }
    }

    private static RaftCore onlyVoter(RaftServer.Factory factory) {
        var disk = PersistentState.initial(VoterSet.of("a"));
        return RaftDriver.of(factory)
                .start("a", disk, RaftConfig.DEFAULT, new SplittableRandom(0), 0);
    }

    @Test
    void freesTheMemoryOfDiscardedEntries() {
        requireNoEarlierFailure();
        RaftCore raft = onlyVoter(factory);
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
                            "`a` is the only voter, and gets %s commands".formatted(ENTRIES),
                            "`a` compacts its log up to index " + raft.commitIndex(),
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
}
