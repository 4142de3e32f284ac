package proglog.raft.sim;

import java.util.ArrayList;
import java.util.List;
import proglog.raft.AppendEntries;
import proglog.raft.InstallSnapshot;
import proglog.raft.LogEntry;
import proglog.raft.Message;
import proglog.raft.RequestVote;
import proglog.raft.Snapshot;
import proglog.raft.VoterSet;
import proglog.raft.sim.Probes.Probe;

/// The [Probes] for snapshots. A snapshot must hold what some server has applied, so server c gets
/// those entries before a gets the snapshot. Not thread-safe.
final class SnapshotProbes {

    private static final VoterSet THREE = VoterSet.of("a", "b", "c");
    private static final VoterSet FIVE = VoterSet.of("a", "b", "c", "d", "e");
    private static final LogEntry.Content BLANK = new LogEntry.Blank();
    private static final ClusterStep COMPACT = new ClusterStep.TakeSnapshot("a");

    private final Probes probes;

    private SnapshotProbes(Probes probes) {
        this.probes = probes;
    }

    static void addTaking(Probes probes) {
        SnapshotProbes all = new SnapshotProbes(probes);
        all.taken();
        all.ownVoters();
    }

    static void addSending(Probes probes) {
        SnapshotProbes all = new SnapshotProbes(probes);
        all.sent();
        all.received();
        all.receivedVoters();
    }

    private void taken() {
        probe("own-snapshot")
                .entries("b", 1, 0, 0, 2, 1, 1, 1)
                .then(COMPACT)
                .entries("b", 1, 3, 1, 4, 1)
                .then(COMPACT)
                .gets(new RequestVote(2, "c", 3, 1))
                .wake();
        probe("snapshot-of-an-earlier-term").entries("b", 2, 0, 0, 1, 1, 2).then(COMPACT);
        probe("snapshot-and-crash")
                .entries("b", 1, 0, 0, 2, 1, 1, 1)
                .then(COMPACT)
                .restart()
                .entries("b", 1, 3, 1, 3)
                .wake();
        probe("earlier-state")
                .entries("b", 1, 0, 0, 1, 1)
                .then(new ClusterStep.SaveState("a"))
                .entries("b", 1, 1, 1, 3, 1, 1)
                .then(COMPACT)
                .entries("b", 1, 3, 1, 4, 1)
                .restart()
                .entries("b", 1, 4, 1, 4);
        probe("leader-after-a-snapshot")
                .entries("b", 1, 0, 0, 2, 1, 1, 1)
                .then(COMPACT)
                .wake()
                .yes("b", 2)
                .append()
                .ticks();
        probe("overlap")
                .entries("b", 1, 0, 0, 3, 1, 1, 1)
                .then(COMPACT)
                .entries("b", 1, 1, 1, 3, 1, 1, 1)
                .entries("b", 1, 0, 0, 0, 1);
    }

    private void sent() {
        Probe lagging =
                probe("lagging-follower")
                        .wake()
                        .yes("b", 1)
                        .append()
                        .has("b", 1, 2)
                        .wake()
                        .then(COMPACT);
        Message rejection = new AppendEntries.Reply(1, "c", false, 0, 0);
        lagging.gets(rejection).ticks().ticks().ticks();
        for (int i = 0; i < 5; i++) {
            lagging.gets(rejection).wake();
        }
        lagging.has("c", 1, 2).append().ticks();
    }

    private void received() {
        committed("new-snapshot", BLANK, BLANK, BLANK)
                .gets(snapshot(3, THREE))
                .entries("b", 1, 3, 1, 4, 1)
                .restart()
                .wake();
        committed("late-snapshot", BLANK, BLANK, BLANK)
                .gets(snapshot(2, THREE))
                .gets(snapshot(2, THREE))
                .gets(snapshot(1, THREE))
                .entries("b", 1, 2, 1, 4, 1, 1)
                .gets(snapshot(2, THREE))
                .gets(snapshot(3, THREE))
                .entries("b", 1, 4, 1, 5, 1);
        committed("snapshot-of-a-prefix", BLANK, BLANK)
                .entries("b", 1, 0, 0, 0, 1, 1, 1, 1)
                .gets(snapshot(2, THREE))
                .entries("b", 1, 4, 1, 4)
                .wake();
        committed("old-leaders-snapshot", BLANK).asks("c", 2).gets(snapshot(1, THREE));
        Probe patience = committed("snapshots-as-heartbeats", BLANK);
        for (int i = 0; i < 4; i++) {
            patience.ticks().gets(snapshot(1, THREE));
        }
        committed("candidate-and-snapshot", BLANK).wake().gets(snapshot(1, THREE)).yes("c", 1);
    }

    private void ownVoters() {
        amongFive("voters-in-its-own-snapshot")
                .gets(log(1, 2, FIVE, BLANK))
                .then(COMPACT)
                .entries("b", 1, 2, 1, 3, 1)
                .then(COMPACT)
                .wake()
                .yes("b", 2)
                .restart()
                .wake()
                .yes("b", 3);
        amongFive("voters-after-a-snapshot")
                .gets(log(1, 1, BLANK, FIVE))
                .then(COMPACT)
                .entries("c", 2, 1, 1, 1, 2)
                .wake()
                .yes("b", 3);
    }

    private void receivedVoters() {
        amongFive("voters-in-a-snapshot")
                .then(new ClusterStep.Deliver("c", log(1, 2, FIVE, BLANK)))
                .gets(snapshot(2, FIVE))
                .wake()
                .yes("b", 2);
        // The snapshot ends in the middle of a's log, with another term, so the five voters go.
        amongFive("snapshot-over-a-conflict")
                .gets(log(1, 0, BLANK, BLANK, FIVE))
                .then(new ClusterStep.Deliver("c", log(2, 2, BLANK, BLANK)))
                .gets(snapshot(2, 2, THREE))
                .wake()
                .yes("b", 3);
    }

    private Probe probe(String name) {
        return probes.probe(name, 3, 3);
    }

    /// A probe with two more servers, which have no vote at first.
    private Probe amongFive(String name) {
        return probes.probe(name, 5, 3);
    }

    /// A probe that begins when b has committed entries with these contents in term 1.
    private Probe committed(String name, LogEntry.Content... contents) {
        return probe(name).then(new ClusterStep.Deliver("c", log(1, contents.length, contents)));
    }

    /// The whole log of b, which leads `term` and has made all entries in it.
    private static Message log(long term, long commit, LogEntry.Content... contents) {
        List<LogEntry> entries = new ArrayList<>();
        for (LogEntry.Content content : contents) {
            entries.add(new LogEntry(entries.size() + 1, term, content));
        }
        return new AppendEntries(term, "b", 0, 0, entries, commit, 0);
    }

    private static Message snapshot(long index, VoterSet voters) {
        return snapshot(1, index, voters);
    }

    private static Message snapshot(long term, long index, VoterSet voters) {
        var snapshot = new Snapshot(index, term, voters, MachineState.EMPTY.toBytes());
        return new InstallSnapshot(term, "b", snapshot, 0);
    }
}
