package proglog.torture;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The kinds of faults.
enum FaultKind {
    /// Kills the leader with SIGKILL, and restarts it.
    KILL_LEADER(Reach.LEADER, Need.NOTHING),
    /// Kills a follower.
    KILL_FOLLOWER(Reach.FOLLOWER, Need.NOTHING),
    /// Kills a majority of the nodes at once.
    KILL_MAJORITY(Reach.SEVERAL, Need.NOTHING),
    /// Kills all nodes at once.
    KILL_ALL(Reach.SEVERAL, Need.NOTHING),
    /// Stops the leader with SIGSTOP and resumes it: it does not notice that time has passed.
    PAUSE_LEADER(Reach.LEADER, Need.NOTHING),
    /// The same with a follower.
    PAUSE_FOLLOWER(Reach.FOLLOWER, Need.NOTHING),
    /// A network partition separates the leader from the other nodes; clients reach all nodes.
    CUT_OFF_LEADER(Reach.LEADER, Need.NETWORK),
    /// The same with a follower.
    CUT_OFF_FOLLOWER(Reach.FOLLOWER, Need.NETWORK),
    /// No node reaches another.
    CUT_OFF_ALL(Reach.SEVERAL, Need.NETWORK),
    /// Messages from the leader are lost; messages to it arrive.
    MUTE_LEADER(Reach.LEADER, Need.NETWORK),
    /// Messages to the leader are lost; messages from it arrive.
    DEAFEN_LEADER(Reach.LEADER, Need.NETWORK),
    /// A partition into two halves, with one node that reaches both.
    BRIDGE(Reach.SEVERAL, Need.NETWORK),
    /// Every fsync of a node is slow.
    SLOW_DISK(Reach.ANY, Need.SHIM),
    /// A node's disk is full.
    FULL_DISK(Reach.ANY, Need.DISK),
    /// Every fsync of a node fails.
    FAILING_SYNC(Reach.ANY, Need.SHIM),
    /// Writes and syncs of a node do not return.
    HANGING_DISK(Reach.ANY, Need.SHIM),
    /// A node cannot read its files, except those that it has mapped already.
    FAILING_READS(Reach.ANY, Need.SHIM),
    /// A process can open no file and no connection.
    NO_DESCRIPTORS(Reach.ANY, Need.SHIM),
    /// A node cannot write snapshots.
    FAILING_SNAPSHOT(Reach.ANY, Need.DISK),
    /// A byte of a node's log is wrong while a client reads it.
    DAMAGED_ENTRY(Reach.ANY, Need.NOTHING),
    /// A node is killed, and starts with a wrong bit in its log.
    FLIPPED_BIT(Reach.ANY, Need.NOTHING),
    /// One node loses its unsynced data.
    POWER_CUT(Reach.ANY, Need.DISK),
    /// All nodes lose their unsynced data at once.
    POWER_CUT_ALL(Reach.SEVERAL, Need.DISK),
    /// The nodes are restarted one after the other.
    ROLLING_RESTART(Reach.MEMBERS, Need.NOTHING),
    /// A node with an empty disk joins and leaves again.
    JOIN_AND_LEAVE(Reach.MEMBERS, Need.NOTHING),
    /// A node leaves, and joins again with an empty disk.
    REPLACE_DISK(Reach.MEMBERS, Need.NOTHING),
    /// The clock of one node jumps, and jumps back.
    CLOCK_JUMP(Reach.ANY, Need.SHIM),
    /// Each node in turn starts with an empty disk, as soon as the one before says that it is
    /// ready.
    REPLACE_ALL_DISKS(Reach.LOGS, Need.NOTHING),
    /// A node starts with an empty disk, and another is restarted while the first one rejoins.
    LOSE_DISK_AND_RESTART(Reach.LOGS, Need.NOTHING),
    /// The retention of a topic changes while producers write, also without idempotence or acks.
    CHANGE_RETENTION(Reach.LOGS, Need.NOTHING),
    /// A log is deleted while a client appends, and is created again.
    RECREATE_LOG(Reach.LOGS, Need.NOTHING),
    /// All replicas of a node move to other nodes.
    EMPTY_NODE(Reach.LOGS, Need.NOTHING),
    /// The node to which a replica moves is killed, and the move is taken back.
    TAKE_MOVE_BACK(Reach.LOGS, Need.NOTHING),
    /// Clients do not reach the leader of the default log; the nodes reach each other.
    CUT_OFF_CLIENTS(Reach.LOGS, Need.NETWORK),
    /// The same with the leader of a partition.
    CUT_OFF_LOG_CLIENTS(Reach.LOGS, Need.NETWORK),
    /// Kafka connections announce requests, send half of them, or fetch and do not read.
    STALLED_CLIENT(Reach.LOGS, Need.NOTHING),
    /// A Kafka client without any permission tries to read, write and manage.
    UNAUTHORIZED_CLIENT(Reach.LOGS, Need.NOTHING);

    /// What a fault requires of the machine.
    enum Need {
        /// Nothing special.
        NOTHING,
        /// Network namespaces.
        NETWORK,
        /// Loop devices.
        DISK,
        /// A preloaded library.
        SHIM
    }

    /// The nodes that a fault hits.
    enum Reach {
        /// The leader.
        LEADER,
        /// One follower.
        FOLLOWER,
        /// One node in any role.
        ANY,
        /// Several nodes at once.
        SEVERAL,
        /// Nodes that stop, leave or join on request.
        MEMBERS,
        /// Partitions or their clients. Its checks rely on there being no other fault.
        LOGS
    }

    private final Reach reach;
    private final Need need;

    FaultKind(Reach reach, Need need) {
        this.reach = reach;
        this.need = need;
    }

    Reach reach() {
        return reach;
    }

    /// Whether a fault of the kind `later` may begin while this one lasts.
    ///
    /// Damage counts as a lost disk, and a cluster of three survives only one. The run keeps a
    /// damaged file open, so it must not unmount or fill a disk meanwhile. A node leaves only if
    /// the others stay able to commit.
    boolean goesWith(FaultKind later) {
        return reach != Reach.SEVERAL
                && reach != Reach.MEMBERS
                && later.reach != Reach.MEMBERS
                && reach != Reach.LOGS
                && later.reach != Reach.LOGS
                && !(isDamage() && (later.isDamage() || later.need == Need.DISK))
                && !(later.isDamage() && need == Need.DISK);
    }

    /// Whether it hits one node, and changes neither members nor logs.
    boolean hitsOneNode() {
        return reach == Reach.LEADER || reach == Reach.FOLLOWER || reach == Reach.ANY;
    }

    /// Whether it only ends and starts processes, so that a running node has no fault.
    boolean onlyRestarts() {
        return switch (this) {
            case KILL_LEADER,
                    KILL_FOLLOWER,
                    KILL_MAJORITY,
                    KILL_ALL,
                    ROLLING_RESTART,
                    REPLACE_DISK,
                    REPLACE_ALL_DISKS,
                    LOSE_DISK_AND_RESTART ->
                    true;
            default -> false;
        };
    }

    private boolean isDamage() {
        return this == DAMAGED_ENTRY || this == FLIPPED_BIT;
    }

    /// Whether only the engine `jraft` is tested with it.
    boolean needsJRaft() {
        return switch (this) {
            case HANGING_DISK, FAILING_READS, NO_DESCRIPTORS, FLIPPED_BIT -> true;
            default -> false;
        };
    }

    /// The options that a run with so many `nodes` and named `logs` lacks for this kind.
    Optional<String> lackedOptions(int nodes, int logs) {
        if (reach == Reach.LOGS && logs == 0) {
            return Optional.of("--logs 1 or more");
        }
        boolean moves = this == EMPTY_NODE || this == TAKE_MOVE_BACK;
        return moves && nodes == 3 ? Optional.of("--nodes 5") : Optional.empty();
    }

    /// The kinds that are possible with `present`.
    static List<FaultKind> possibleWith(Set<Need> present) {
        return Stream.of(values())
                .filter(kind -> present.contains(kind.need) || kind.need == Need.NOTHING)
                .toList();
    }

    /// The kind with this name, in which hyphens may stand for spaces.
    static FaultKind named(String name) {
        List<String> names =
                Stream.of(values()).map(kind -> kind.words().replace(' ', '-')).toList();
        int found = names.indexOf(name.replace(' ', '-'));
        if (found < 0) {
            throw new IllegalArgumentException(
                    "--kinds has %s, must be some of %s".formatted(name, String.join(", ", names)));
        }
        return values()[found];
    }

    /// The name for reports.
    String words() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
