package proglog.raft.sim;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import proglog.raft.AppendEntries;
import proglog.raft.InstallSnapshot;
import proglog.raft.LogEntry;
import proglog.raft.Message;
import proglog.raft.RequestVote;
import proglog.raft.VoterSet;

/// Short runs by a script, for situations that chance brings about too seldom. Server a is real,
/// the script plays the others, and the [Referee] judges. Not thread-safe.
final class Probes {

    private static final List<String> SERVERS = List.of("a", "b", "c", "d", "e");
    private static final int TICKS = 15; // less than any election timeout
    private static final int LONG_LOG = 1200;
    private static final long FAR = (1L << 32) + 1; // a term that, as an int, is 1

    private final Subject subject;
    private final Map<String, Probe> probes = new LinkedHashMap<>();

    private Probes(Subject subject) {
        this.subject = subject;
    }

    /// The probes of the subject's scope, by name.
    static Map<String, Probe> of(Subject subject) {
        Probes all = new Probes(subject);
        switch (subject.scope()) {
            case ELECTIONS -> all.elections();
            case REPLICATION -> all.replication();
            case COMMIT -> all.commit();
            case NEW_LEADERS -> all.newLeaders();
            case LOG_REPAIR -> all.logRepair();
            case OLD_ENTRIES -> all.oldEntries();
            case CRASHES -> all.crashes();
            case MEMBERSHIP -> all.voters();
            case RETURNING_VOTER -> {} // only a real follower knows what its leader expects
            case SNAPSHOTS -> SnapshotProbes.addTaking(all);
            case SEND_SNAPSHOTS -> SnapshotProbes.addSending(all);
        }
        return all.probes;
    }

    private void elections() {
        probe("one-vote").asks("b", 1).asks("c", 1).asks("b", 1).asks("c", 2).asks("c", 1);
        probe("lasting-vote").asks("b", 1).entries("b", 1, 0, 0, 0).asks("c", 1);
        probe("lost-election").wake().entries("b", 1, 0, 0, 0).asks("c", 1).ticks().wake();
        probe("vote-after-losing").wake().entries("b", 1, 0, 0, 0).yes("c", 1);
        probe("late-vote").wake().wake().yes("b", 1).yes("c", 2).ticks();
        probe("repeated-vote", 5, 5).wake().yes("b", 1).yes("b", 1).wake().yes("c", 2).yes("d", 2);
        probe("half-of-the-votes", 4, 4)
                .wake()
                .yes("b", 1)
                .gets(new RequestVote.Reply(1, "c", false));
        probe("deposed")
                .wake()
                .yes("b", 1)
                .gets(new AppendEntries.Reply(5, "c", false, 0, 0))
                .wake();
        probe("far-terms").asks("b", 1).asks("c", FAR).asks("b", 1).entries("b", 1, 0, 0, 0);
        Probe lonely = probe("lonely-leader").wake().yes("b", 1);
        for (int i = 0; i < 20; i++) {
            lonely.ticks();
        }
        Probe refusals = probe("refused-votes").asks("b", 2);
        Probe oldLeader = probe("old-leader").asks("b", 2);
        Probe patience = probe("patience");
        Probe laterTerms = probe("later-terms");
        Probe repeated = probe("repeated-request");
        Probe outvoted = probe("too-few-votes", 5, 5).wake();
        for (int term = 1; term <= 4; term++) {
            refusals.ticks().asks("c", 2);
            laterTerms.ticks().gets(new RequestVote.Reply(10L * term, "b", false));
            repeated.asks("b", 1).ticks();
            outvoted.ticks().yes("b", 1).gets(new RequestVote.Reply(1, "c", false));
            oldLeader.ticks().entries("c", 1, 0, 0, 0);
            patience.asks("b", term).ticks().entries("b", term, 0, 0, 0).ticks();
        }
    }

    private void replication() {
        probe("late-entries").entries("b", 1, 0, 0, 0, 1, 1, 1).entries("b", 1, 0, 0, 0, 1);
        probe("gap").entries("b", 1, 0, 0, 0, 1).entries("b", 1, 2, 1, 3, 1);
        probe("heartbeat-after-a-gap").entries("b", 1, 0, 0, 0, 1).entries("b", 1, 2, 1, 0);
        probe("other-term").entries("b", 1, 0, 0, 0, 1).entries("c", 2, 1, 2, 0);
        probe("no-leader").append().wake().append().entries("b", 1, 0, 0, 0).append();
    }

    private void commit() {
        probe("commit-ahead").entries("b", 1, 0, 0, 3, 1).entries("b", 1, 2, 1, 3, 1).ticks();
        probe("unproven-entries")
                .entries("b", 1, 0, 0, 0, 1, 1)
                .entries("b", 1, 3, 1, 2)
                .entries("b", 1, 1, 1, 2)
                .ticks();
        probe("late-commit")
                .entries("b", 1, 0, 0, 2, 1, 1)
                .entries("b", 1, 2, 1, 1)
                .entries("b", 1, 2, 1, 2);
        probe("repeated-answer", 5, 5)
                .wake()
                .yes("b", 1)
                .yes("c", 1)
                .append()
                .has("b", 1, 1)
                .has("b", 1, 1);
        longLog("long-commit").entries("b", 1, LONG_LOG, 1, LONG_LOG).ticks();
    }

    private void newLeaders() {
        probe("up-to-date")
                .entries("b", 2, 0, 0, 0, 1, 2)
                .gets(new RequestVote(3, "c", 5, 1))
                .gets(new RequestVote(4, "c", 1, 2))
                .gets(new RequestVote(5, "c", 1, 3))
                .gets(new RequestVote(6, "c", 2, 2))
                .gets(new RequestVote(7, "c", 3, 2));
        probe("far-logs")
                .entries("b", FAR, 0, 0, 0, FAR)
                .gets(new RequestVote(FAR + 1, "c", 5, 1))
                .entries("c", FAR + 1, 1, 1, 0);
        Probe hopeless = probe("hopeless-candidate").entries("b", 1, 0, 0, 0, 1);
        for (int term = 10; term <= 40; term += 10) {
            hopeless.ticks().asks("c", term);
        }
    }

    private void logRepair() {
        probe("conflict")
                .entries("b", 1, 0, 0, 0, 1, 1, 1)
                .entries("c", 2, 2, 2, 0, 2)
                .entries("c", 2, 1, 1, 0, 2)
                .entries("b", 1, 1, 1, 3, 1, 1);
        probe("leftovers").entries("b", 1, 0, 0, 0, 1, 1, 1).entries("c", 2, 1, 1, 3);
        // What b acknowledged in term 1 has been replaced when a leads again.
        for (String name : List.of("late-answer", "old-match-index")) {
            Probe probe = probe(name, 5, 5).wake().yes("b", 1).yes("c", 1).append().append();
            if (name.equals("old-match-index")) {
                probe.has("b", 1, 2);
            }
            probe.entries("c", 2, 0, 0, 0, 2).wake().yes("d", 3).yes("e", 3).append();
            probe.has("d", 3, 2).has("b", 1, 2);
        }
        probe("hint")
                .wake()
                .yes("b", 1)
                .append()
                .append()
                .gets(new AppendEntries.Reply(1, "b", false, 1, 0))
                .append()
                .ticks();
        Probe patience = probe("rejected-heartbeats");
        for (int i = 0; i < 4; i++) {
            patience.ticks().entries("b", 2, 5, 1, 5);
        }
    }

    private void oldEntries() {
        probe("figure-8").entries("b", 1, 0, 0, 0, 1).wake().yes("c", 2).has("c", 2, 1);
    }

    private void crashes() {
        probe("vote-and-crash").entries("b", 1, 0, 0, 0).asks("b", 1).restart().asks("c", 1);
        probe("log-and-crash").entries("b", 1, 0, 0, 1, 1, 1).restart().entries("b", 1, 2, 1, 2);
        probe("term-and-crash").entries("b", 2, 0, 0, 0).restart().entries("c", 1, 0, 0, 0);
        longLog("long-replay").restart().entries("b", 1, LONG_LOG, 1, LONG_LOG).ticks();
    }

    private Probe longLog(String name) {
        Probe probe = probe(name);
        for (int last = 0; last < LONG_LOG; last += 30) {
            probe.entries(
                    "b",
                    1,
                    last,
                    Math.min(last, 1),
                    0,
                    LongStream.range(0, 30).map(_ -> 1).toArray());
        }
        return probe;
    }

    private void voters() {
        var five = new LogEntry(1, 1, VoterSet.of("a", "b", "c", "d", "e"));
        var change = new AppendEntries(1, "b", 0, 0, List.of(five), 0, 0);
        probe("new-voters", 5, 3).gets(change).wake().yes("b", 2).yes("d", 2).ticks();
        probe("voters-and-crash", 5, 3).gets(change).restart().wake().yes("b", 2);
        probe("lost-change", 5, 3).gets(change).entries("c", 2, 0, 0, 0, 2).wake().yes("b", 3);
        probe("no-voter", 5, 3).wake().yes("d", 1).yes("b", 1).has("d", 1, 1);
        Probe old = probe("old-voters", 5, 3).gets(change);
        for (int last = 1; last < 300; last += 30) {
            old.entries("b", 1, last, 1, 0, LongStream.range(0, 30).map(_ -> 1).toArray());
        }
        old.restart().wake().yes("b", 2);
        // Two votes lose among five voters, and would win among the three that b leaves.
        List<LogEntry> removals =
                List.of(
                        new LogEntry(1, 1, new LogEntry.Blank()),
                        new LogEntry(2, 1, VoterSet.of("a", "b", "c", "d")),
                        new LogEntry(3, 1, VoterSet.of("a", "b", "c")));
        probe("fewer-voters", 5, 5)
                .wake()
                .gets(new AppendEntries(1, "b", 0, 0, removals, 0, 0))
                .yes("c", 1);
    }

    private Probe probe(String name) {
        return probe(name, 3, 3);
    }

    Probe probe(String name, int servers, int voters) {
        Probe probe =
                new Probe(
                        new Setup(
                                subject,
                                0,
                                SERVERS.subList(0, servers),
                                voters,
                                false,
                                1000,
                                true));
        probes.put(name, probe);
        return probe;
    }

    /// What happens to server a, in order.
    static final class Probe implements Script {

        private final Setup setup;
        private final List<TimedStep> steps = new ArrayList<>();

        Probe(Setup setup) {
            this.setup = setup;
        }

        @Override
        public Optional<FailedRun> run() {
            return Replay.script(setup, steps, new ArrayList<>());
        }

        @Override
        public Story story() {
            List<TimedStep> happened = new ArrayList<>();
            var _ = Replay.script(setup, steps, happened);
            return Story.of(setup, happened);
        }

        // A snapshot needs applied entries, and a design may apply them on its next tick.
        Probe then(ClusterStep step) {
            if (step instanceof ClusterStep.TakeSnapshot || step instanceof ClusterStep.SaveState) {
                tick();
            } else if (step instanceof ClusterStep.Deliver(_, InstallSnapshot _)) {
                then(new ClusterStep.Tick("c"));
            }
            steps.add(new TimedStep(0, setup.subject().origin().shift(step)));
            return this;
        }

        Probe wake() {
            return then(new ClusterStep.Wake("a"));
        }

        Probe tick() {
            return then(new ClusterStep.Tick("a"));
        }

        Probe ticks() {
            for (int i = 0; i < TICKS; i++) {
                tick();
            }
            return this;
        }

        Probe append() {
            return then(new ClusterStep.Append("a"));
        }

        Probe restart() {
            return then(new ClusterStep.Crash("a", 0)).then(new ClusterStep.Restart("a"));
        }

        Probe gets(Message message) {
            return then(new ClusterStep.Deliver("a", message));
        }

        Probe asks(String candidate, long term) {
            return gets(new RequestVote(term, candidate, 0, 0));
        }

        Probe yes(String voter, long term) {
            return gets(new RequestVote.Reply(term, voter, true));
        }

        Probe has(String follower, long term, long index) {
            return gets(new AppendEntries.Reply(term, follower, true, index, 0));
        }

        Probe entries(
                String leader,
                long term,
                long previous,
                long previousTerm,
                long commit,
                long... terms) {
            List<LogEntry> entries = new ArrayList<>();
            for (long ofEntry : terms) {
                entries.add(
                        new LogEntry(previous + entries.size() + 1, ofEntry, new LogEntry.Blank()));
            }
            return gets(
                    new AppendEntries(term, leader, previous, previousTerm, entries, commit, 0));
        }
    }
}
