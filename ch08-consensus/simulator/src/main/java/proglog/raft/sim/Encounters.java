package proglog.raft.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import proglog.raft.AppendEntries;
import proglog.raft.InstallSnapshot;
import proglog.raft.LogEntry;
import proglog.raft.Message;
import proglog.raft.RequestVote;
import proglog.raft.Snapshot;
import proglog.raft.VoterSet;
import proglog.raft.sim.Probes.Probe;

/// Server `a` meets every kind of message in every role: of an earlier term, its own or a later
/// one, and from the server that it has just dealt with or from another. What follows shows its
/// timer, or its role and its vote. Not thread-safe.
///
/// A yes or an acknowledgement comes only in a term in which `a` has asked for it, and no term has
/// two leaders, since a design may rely on both.
final class Encounters {

    private static final List<String> SERVERS = List.of("a", "b", "c", "d", "e");
    private static final long LED_BY_A = 1;
    private static final long LED_BY_B = 2;
    private static final long NOW = 3;

    /// What `a` has done in its present term.
    private enum Standing {
        VOTED,
        FOLLOWS,
        RUNS,
        LACKS_ONE_VOTE,
        LOST,
        LEADS,
        RESTARTED_AS_LEADER;

        boolean hasRun() {
            return this != VOTED && this != FOLLOWS;
        }

        boolean hasWon() {
            return this == LEADS || this == RESTARTED_AS_LEADER;
        }

        boolean allowsLeader(String server) {
            return (this == FOLLOWS || this == LOST) ? server.equals("b") : !hasWon();
        }
    }

    private final Subject subject;
    private final boolean hasLog;
    private final int voters;
    private final List<Script> scripts = new ArrayList<>();

    private Encounters(Subject subject) {
        this.subject = subject;
        this.hasLog = subject.scope().includes(Milestone.LOG_REPAIR);
        this.voters = subject.scope() == Milestone.MEMBERSHIP ? 4 : 5; // three votes win either way
    }

    /// The script by its name, if the subject's scope adds a role, a message or a sender.
    static Map<String, Script> of(Subject subject) {
        return switch (subject.scope()) {
            case ELECTIONS, LOG_REPAIR, CRASHES, MEMBERSHIP, SEND_SNAPSHOTS ->
                    Map.of(
                            "every-message",
                            Sweep.from(subject.origin(), () -> new Encounters(subject).all()));
            default -> Map.of();
        };
    }

    private List<Script> all() {
        boolean restarts = subject.scope().includes(Milestone.CRASHES);
        for (Standing standing : Standing.values()) {
            if (restarts || standing != Standing.RESTARTED_AS_LEADER) {
                messages(standing, "b").forEach(message -> add(standing, message));
                messages(standing, "e").forEach(message -> add(standing, message));
            }
        }
        return scripts;
    }

    private List<Message> messages(Standing standing, String from) {
        List<Message> all = new ArrayList<>();
        for (long term : List.of(LED_BY_B, NOW, NOW + 1)) {
            all.add(new RequestVote(term, from, 0, 0));
            if (hasLog) {
                all.add(candidacy(from, term));
            }
            all.add(new RequestVote.Reply(term, from, false));
            all.add(new AppendEntries.Reply(term, from, false, 0, 0));
            if (term > NOW || (term == NOW ? standing.allowsLeader(from) : from.equals("b"))) {
                all.addAll(ofLeader(from, term));
            }
        }
        long matched = hasLog ? 1 : 0;
        all.add(new RequestVote.Reply(LED_BY_A, from, true));
        all.add(new AppendEntries.Reply(LED_BY_A, from, true, matched, 0));
        if (standing.hasRun()) {
            all.add(new RequestVote.Reply(NOW, from, true));
        }
        if (standing.hasWon()) {
            all.add(new AppendEntries.Reply(NOW, from, true, matched, 0));
        }
        return all;
    }

    private List<Message> ofLeader(String leader, long term) {
        List<Message> all = new ArrayList<>();
        all.add(new AppendEntries(term, leader, 0, 0, List.of(), 0, 0));
        if (hasLog) {
            all.add(new AppendEntries(term, leader, 1, LED_BY_B, blank(2, term), 1, 0));
            all.add(new AppendEntries(term, leader, 5, term, List.of(), 1, 0));
        }
        if (subject.scope().includes(Milestone.SEND_SNAPSHOTS)) {
            VoterSet founders = VoterSet.of(SERVERS.toArray(String[]::new));
            var snapshot = new Snapshot(1, LED_BY_B, founders, MachineState.EMPTY.toBytes());
            all.add(new InstallSnapshot(term, leader, snapshot, 0));
        }
        return all;
    }

    private void add(Standing standing, Message message) {
        scripts.add(before(standing, message).ticks().gets(message).tick().wake());
        Probe probe = before(standing, message).gets(message);
        if (standing.hasRun()) {
            probe.yes("d", NOW);
        }
        if (hasLog) {
            probe.append();
        }
        scripts.add(probe.gets(candidacy("c", Math.max(NOW, message.term()))).gets(message).wake());
    }

    private Probe before(Standing standing, Message message) {
        var probe =
                new Probe(new Setup(subject, scripts.size(), SERVERS, voters, false, 1000, true));
        if (message instanceof Message.Reply) { // the requests that it answers
            probe.wake().yes("c", LED_BY_A).yes("d", LED_BY_A);
            if (hasLog) {
                probe.append();
            }
        } else if (message instanceof InstallSnapshot) { // it holds what some server has applied
            probe.then(new ClusterStep.Deliver("c", firstOfB(1)));
        }
        probe.gets(firstOfB(0));
        return switch (standing) {
            case VOTED -> probe.gets(candidacy("b", NOW));
            case FOLLOWS -> probe.entries("b", NOW, 0, 0, 0);
            case RUNS -> probe.wake();
            case LACKS_ONE_VOTE -> probe.wake().yes("c", NOW);
            case LOST -> probe.wake().yes("c", NOW).entries("b", NOW, 0, 0, 0);
            case LEADS -> probe.wake().yes("b", NOW).yes("c", NOW);
            case RESTARTED_AS_LEADER -> probe.wake().yes("b", NOW).yes("c", NOW).restart();
        };
    }

    private Message firstOfB(long commit) {
        List<LogEntry> entries = hasLog ? blank(1, LED_BY_B) : List.of();
        return new AppendEntries(LED_BY_B, "b", 0, 0, entries, commit, 0);
    }

    /// The request of a candidate whose log is as up-to-date as it can be.
    private Message candidacy(String candidate, long term) {
        return new RequestVote(term, candidate, hasLog ? 2 : 0, hasLog ? term - 1 : 0);
    }

    private static List<LogEntry> blank(long index, long term) {
        return List.of(new LogEntry(index, term, new LogEntry.Blank()));
    }
}
