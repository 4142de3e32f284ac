package proglog.raft.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import proglog.raft.AppendEntries;
import proglog.raft.InstallSnapshot;
import proglog.raft.LogEntry;
import proglog.raft.Message;
import proglog.raft.Snapshot;
import proglog.raft.VoterSet;

/// One leader follows the other, and each rewrites what the last has not committed. Server `a` is
/// real, and follows them all. After each leader it runs for election, which shows where it takes
/// its log to end and who its voters are. Chance combines conflicts, changes of the voters,
/// snapshots and restarts, as far as the milestone has them. Not thread-safe.
final class Succession {

    private static final List<String> SERVERS = List.of("a", "b", "c", "d", "e");
    private static final int RUNS = 60;
    private static final int LEADERS = 4;

    private final Milestone scope;
    private final SplittableRandom random;
    private final Probes.Probe probe;
    private final List<LogEntry> log = new ArrayList<>(); // of the present leader
    private int committed;
    private int appliedByC;
    private long term;

    private Succession(Subject subject, long seed) {
        this.scope = subject.scope();
        this.random = new SplittableRandom(seed + subject.origin().term());
        List<String> servers =
                scope.includes(Milestone.MEMBERSHIP) ? SERVERS : SERVERS.subList(0, 3);
        this.probe = new Probes.Probe(new Setup(subject, seed, servers, 3, false, 1000, true));
    }

    /// The script of the subject's scope, by its name; none before logs can differ.
    static Map<String, Script> of(Subject subject) {
        return subject.scope().includes(Milestone.LOG_REPAIR)
                ? Map.of("many-terms", new Sweep(() -> scripts(subject)))
                : Map.of();
    }

    private static List<Script> scripts(Subject subject) {
        return LongStream.range(0, RUNS)
                .mapToObj(seed -> new Succession(subject, seed).script())
                .toList();
    }

    private Script script() {
        for (int i = 0; i < LEADERS; i++) {
            term += 2; // the one between is that of the election which `a` has lost
            int common = random.nextInt(committed, log.size() + 1);
            log.subList(common, log.size()).clear();
            lead(common);
            disturb();
            probe.wake();
        }
        return probe;
    }

    private void lead(int common) {
        int known = committed; // a design may skip a request from before its commit index
        log.add(new LogEntry(log.size() + 1, term, new LogEntry.Blank()));
        if (random.nextInt(3) > 0) {
            boolean changes = scope.includes(Milestone.MEMBERSHIP);
            committed = changes ? log.size() : committed; // a change waits for the blank
            log.add(new LogEntry(log.size() + 1, term, changes ? change() : new LogEntry.Blank()));
        }
        committed = random.nextInt(3) == 0 ? log.size() : committed;
        int previous = random.nextInt(known, common + 1);
        if (scope.includes(Milestone.SEND_SNAPSHOTS) && committed > 0 && random.nextInt(3) == 0) {
            int index = 1 + random.nextInt(committed);
            sendSnapshot(index);
            previous = Math.max(previous, index);
        }
        probe.gets(after(previous));
    }

    // A snapshot holds what some server has applied, so `c` applies it first.
    private void sendSnapshot(int index) {
        probe.then(new ClusterStep.Deliver("c", after(appliedByC)));
        appliedByC = committed;
        var snapshot =
                new Snapshot(index, termAt(index), votersAt(index), MachineState.EMPTY.toBytes());
        probe.gets(new InstallSnapshot(term, "b", snapshot, 0));
    }

    private void disturb() {
        if (scope.includes(Milestone.SNAPSHOTS) && random.nextInt(3) > 0) {
            probe.then(
                    random.nextInt(4) == 0
                            ? new ClusterStep.SaveState("a")
                            : new ClusterStep.TakeSnapshot("a"));
        }
        if (scope.includes(Milestone.CRASHES) && random.nextInt(4) == 0) {
            probe.restart();
        }
    }

    private VoterSet change() {
        List<String> voters = new ArrayList<>(votersAt(log.size()).servers());
        String server = List.of("a", "c", "d", "e").get(random.nextInt(4));
        if (!voters.remove(server)) {
            voters.add(server);
        }
        return VoterSet.of(voters.toArray(String[]::new));
    }

    private VoterSet votersAt(int index) {
        for (LogEntry entry : log.subList(0, index).reversed()) {
            if (entry.content() instanceof VoterSet voters) {
                return voters;
            }
        }
        return VoterSet.of("a", "b", "c");
    }

    private long termAt(int index) {
        return index == 0 ? 0 : log.get(index - 1).term();
    }

    private Message after(int index) {
        List<LogEntry> entries = List.copyOf(log.subList(index, log.size()));
        return new AppendEntries(term, "b", index, termAt(index), entries, committed, 0);
    }
}
