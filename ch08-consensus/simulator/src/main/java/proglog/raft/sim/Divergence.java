package proglog.raft.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import proglog.raft.AppendEntries;
import proglog.raft.InstallSnapshot;
import proglog.raft.LogEntry;
import proglog.raft.Message;
import proglog.raft.RequestVote;
import proglog.raft.Snapshot;
import proglog.raft.VoterSet;
import proglog.raft.sim.Probes.Probe;

/// Server `a` has a log from `b`, misses some terms, and meets a new leader, which may be `b`
/// again. Each way in which the two logs can differ meets each part of the leader's log, as entries
/// or as a snapshot. Chance decides what `a` has done in between. Not thread-safe.
final class Divergence {

    private static final List<String> SERVERS = List.of("a", "b", "c", "d", "e");
    private static final int TERM = 10;
    private static final List<LogEntry> LEADERS_LOG = log(1, 5, 5, TERM);
    private static final int END = LEADERS_LOG.size();

    // Prefixes, and then conflicts with an earlier term, a later one (as in figure 8) and both. The
    // even terms are left for the elections of `a`.
    private static final List<List<LogEntry>> FOLLOWERS_LOGS =
            List.of(
                    log(1),
                    log(1, 5, 5),
                    log(1, 5, 5, 5, 5),
                    log(3, 3),
                    log(1, 1, 1, 1),
                    log(1, 3, 3, 3, 3),
                    log(1, 7),
                    log(1, 7, 7, 7, 7),
                    log(1, 5, 7, 7),
                    log(1, 3, 7));

    private final Subject subject;
    private final SplittableRandom random;
    private final List<Script> scripts = new ArrayList<>();

    private Divergence(Subject subject) {
        this.subject = subject;
        this.random = new SplittableRandom(subject.origin().term());
    }

    /// The script by its name, if the subject's scope changes how a follower compares logs.
    static Map<String, Script> of(Subject subject) {
        return switch (subject.scope()) {
            case LOG_REPAIR, SNAPSHOTS, SEND_SNAPSHOTS ->
                    Map.of(
                            "every-log",
                            Sweep.from(subject.origin(), () -> new Divergence(subject).all()));
            default -> Map.of();
        };
    }

    private List<Script> all() {
        for (List<LogEntry> log : FOLLOWERS_LOGS) {
            for (String leader : List.of("b", "d")) {
                if (subject.scope().includes(Milestone.SEND_SNAPSHOTS)) {
                    addSnapshots(log, leader);
                } else {
                    addEntries(log, leader);
                }
            }
        }
        return scripts;
    }

    private void addEntries(List<LogEntry> log, String leader) {
        for (int previous = 0; previous <= END; previous++) {
            for (int last = previous; last <= END; last++) {
                int commit = random.nextInt(4) == 0 ? 0 : END;
                int proven = previous <= common(log) ? last : 0;
                add(log, entries(leader, previous, last, commit), proven);
            }
        }
    }

    private void addSnapshots(List<LogEntry> log, String leader) {
        VoterSet voters = VoterSet.of(SERVERS.toArray(String[]::new));
        for (int index = 1; index <= END; index++) {
            var snapshot = new Snapshot(index, termAt(index), voters, MachineState.EMPTY.toBytes());
            add(log, new InstallSnapshot(TERM, leader, snapshot, 0), index);
        }
    }

    // An election shows where `a` takes its log to end. In the second script it first gets the rest
    // of the log and a late copy of the request, and then wins.
    private void add(List<LogEntry> log, Message request, int proven) {
        scripts.add(meeting(log, request).wake());
        scripts.add(
                meeting(log, request)
                        .gets(entries(request.from(), Math.max(proven, common(log)), END, END))
                        .gets(request)
                        .tick()
                        .wake()
                        .yes("c", TERM + 1)
                        .yes("e", TERM + 1)
                        .append()
                        .wake());
    }

    private Probe meeting(List<LogEntry> log, Message request) {
        var probe = new Probe(new Setup(subject, scripts.size(), SERVERS, 5, false, 1000, true));
        long term = log.getLast().term();
        int commit = random.nextInt(Math.min(1, common(log)) + 1);
        probe.gets(new AppendEntries(term, "b", 0, 0, log, commit, 0)).tick();
        if (subject.scope().includes(Milestone.SNAPSHOTS) && commit > 0) {
            probe.then(new ClusterStep.TakeSnapshot("a"));
        }
        if (subject.scope().includes(Milestone.CRASHES) && random.nextInt(4) == 0) {
            probe.restart();
        }
        switch (random.nextInt(6)) {
            case 0 -> probe.wake();
            case 1 -> probe.wake().yes("c", term + 1).yes("e", term + 1).append();
            case 2 -> probe.gets(new RequestVote(TERM, request.from(), END - 1, termAt(END - 1)));
            case 3 -> probe.gets(entries(request.from(), END, END, END));
            default -> {}
        }
        if (request instanceof InstallSnapshot) { // it holds what some server has applied
            probe.then(new ClusterStep.Deliver("c", entries(request.from(), 0, END, END)));
        }
        return probe.gets(request).tick();
    }

    private static Message entries(String leader, int previous, int last, int commit) {
        List<LogEntry> entries = LEADERS_LOG.subList(previous, last);
        return new AppendEntries(TERM, leader, previous, termAt(previous), entries, commit, 0);
    }

    private static int common(List<LogEntry> log) {
        return (int) log.stream().takeWhile(LEADERS_LOG::contains).count();
    }

    private static long termAt(int index) {
        return index == 0 ? 0 : LEADERS_LOG.get(index - 1).term();
    }

    private static List<LogEntry> log(int... terms) {
        return IntStream.range(0, terms.length)
                .mapToObj(i -> new LogEntry(i + 1L, terms[i], new LogEntry.Blank()))
                .toList();
    }
}
