package proglog.topics.decisions;

import java.util.HashMap;
import java.util.Map;
import proglog.topics.catalogue.Assignments;

/// The checks that must hold at every moment, whatever the faults.
final class Safety {

    private record Ballot(int node, long term) {}

    /// What has ever happened in a Raft group, even if its disks have lost that since.
    private static final class Past {
        private final Map<Ballot, Integer> votes = new HashMap<>();
        private final Map<Long, String> leaders = new HashMap<>();
        private final Map<Integer, SimulatedDisk.Directory> opened = new HashMap<>(); // by node
        private boolean isBorn;
        private LogEntry committed = LogEntry.NONE;
        private LogEntry acknowledged = LogEntry.NONE; // the entry with the last record
    }

    private final SimulatedCluster cluster;
    private final Map<String, Past> groups = new HashMap<>();

    Safety(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    private Past past(String group) {
        return groups.computeIfAbsent(group, _ -> new Past());
    }

    LogEntry committed(String group) {
        return past(group).committed;
    }

    /// The rule behind the others, whose harm needs more luck to show: a voter remembers.
    void opens(SimulatedRaft member, int founders) {
        Past past = past(member.group);
        SimulatedDisk.Directory before = past.opened.put(member.process.index, member.files);
        int voters = past.committed.index == 0 ? founders : past.committed.members();
        if (before != null
                && (before != member.files || before.hasLostState)
                && (voters & member.self()) != 0) {
            throw new Violation(
                    member.id,
                    member.process.name
                            + " opens as a voter without the votes and entries that it has stored");
        }
    }

    void voted(SimulatedRaft voter, int candidate) {
        long term = voter.files.term;
        Integer before =
                past(voter.group).votes.put(new Ballot(voter.process.index, term), candidate);
        if (before != null && before != candidate) {
            throw new Violation(
                    voter.id,
                    "%s has voted twice in term %s: for %s and for %s"
                            .formatted(
                                    voter.process.name,
                                    term,
                                    cluster.name(before),
                                    cluster.name(candidate)));
        }
    }

    void isBorn(SimulatedRaft leader) {
        Past past = past(leader.group);
        if (past.isBorn) {
            throw new Violation(leader.id, leader.process.name + " is born a second time");
        }
        past.isBorn = true;
    }

    void leads(SimulatedRaft leader) {
        Past past = past(leader.group);
        long term = leader.files.term;
        String before = past.leaders.put(term, leader.process.name);
        if (before != null) {
            throw new Violation(
                    leader.id,
                    "term %s has begun twice: led by %s, and by %s"
                            .formatted(term, before, leader.process.name));
        }
    }

    void committed(SimulatedRaft leader, LogEntry entry) {
        Past past = past(leader.group);
        if (!entry.contains(past.committed) && !past.committed.contains(entry)) {
            throw new Violation(
                    leader.id,
                    "%s has committed a log that lacks the committed entry %s"
                            .formatted(leader.process.name, past.committed.index));
        }
        if (entry.index > past.committed.index) {
            past.committed = entry;
            for (LogEntry one = entry; one.records > past.acknowledged.records; ) {
                LogEntry before = one.at(one.index - 1);
                past.acknowledged = before.records < one.records ? one : past.acknowledged;
                one = before;
            }
        }
    }

    /// Runs `change` of the files of the partition `id` on `node`, which must leave some disk with
    /// the last acknowledged record.
    void changeFiles(SimulatedNode node, long id, Runnable change) {
        LogEntry record =
                cluster.partition(id)
                        .map(partition -> past(Assignments.group(partition)).acknowledged)
                        .orElse(LogEntry.NONE);
        boolean hadIt = record.index > 0 && node.disk.has(id, record);
        change.run();
        if (hadIt
                && !cluster.hasLostMajority(id)
                && cluster.nodes.stream().noneMatch(one -> one.disk.has(id, record))) {
            throw new Violation(
                    id,
                    "%s has deleted the last copy of the acknowledged record %s"
                            .formatted(node.name, record.records - 1));
        }
    }
}
