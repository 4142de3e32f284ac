package proglog.named;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.CorruptLogException;
import proglog.named.v1.CopyState;
import proglog.named.v1.LogState;

/// Deletes the `files` of a closed replica, or sets them aside where they may still be needed.
///
/// @param partition as the catalogue has it; empty if it is deleted
/// @param wasOpen whether this process has had the replica open
record ReplicaRemoval(
        ReplicaContext node, ReplicaFiles files, Optional<LogState> partition, boolean wasOpen) {

    private static final Logger logger = LoggerFactory.getLogger(ReplicaRemoval.class);

    /// Removes the files of a replica that is no longer wanted. The replica of an earlier
    /// generation may have records that the recovered partition lacks.
    void discard() throws IOException {
        keepIfLastReplica();
        if (partition.isEmpty()) {
            files.delete();
            files.deleteAside();
        } else if (files.belongsToOtherThan(Assignments.group(partition.get()))) {
            files.setAside();
            logger.warn(
                    "partition '{}' was recovered without this replica, which is now in {}",
                    partition.get().getName(),
                    files.aside());
        } else {
            files.delete();
        }
    }

    /// Sorts the files under an id that several partitions have had. Only those with the ticket of
    /// `partition` stay, and none is deleted. An earlier version has set the files of one partition
    /// aside when it opened the other, so they return from there. Files that are marked as
    /// separated are left to the usual rules.
    void separate() throws IOException {
        Optional<CopyState> own = partition.flatMap(one -> Assignments.on(one, node.name()));
        if (own.filter(replica -> replica.getPhase() == CopyState.Phase.PHASE_SEED).isPresent()) {
            return; // a restore or a recovery has chosen these files, and has dropped the tickets
        }
        Optional<Long> ticket = own.map(CopyState::getTicket);
        ReplicaFiles aside = new ReplicaFiles(files.aside());
        boolean areForeign = files.ticket().isPresent() && !files.ticket().equals(ticket);
        if (files.hasLog()
                && !files.isSeparated()
                && (areForeign || own.isEmpty() || files.ticket().isEmpty())) {
            logKept(files.setAsideForGood());
        }
        if (!aside.hasLog() || aside.isSeparated()) {
            return;
        }
        if (areForeign
                && !files.isSeparated()
                && own.isPresent()
                && aside.ticket().equals(ticket)) {
            files.takeBack();
        } else {
            logKept(files.keepAsideForGood());
        }
    }

    private static void logKept(Path kept) {
        logger.error(
                "files under an id that two partitions have had were set aside in {}: read them"
                        + " with `proglog log dump --records {}`, append again what is missing,"
                        + " and then delete the directory",
                kept,
                kept.resolve("log"));
    }

    /// Sets corrupt files aside. A leader without this replica has every acknowledged record. Until
    /// there is such a leader, these files may be the only files with some record.
    void repair(CorruptLogException damage) throws IOException {
        ClusterFormat.requireKnown(damage);
        LogState partition = this.partition.orElseThrow();
        if (partition.getCopiesCount() < Assignments.REPLICATION_FACTOR
                || node.reports()
                        .leader(partition)
                        .filter(leader -> !leader.name().equals(node.name()))
                        .isEmpty()) {
            throw new IOException(
                    "its files are corrupt, and no other replica is the leader: "
                            + damage.getMessage(),
                    damage);
        }
        if (files.hasConflictNote()) {
            keepIfLastReplica();
            return;
        }
        files.setAside();
        DiskMetrics.countDamage(node.telemetry().meter(), partition);
        logger.error(
                "the files of partition '{}' are corrupt, and were set aside in {}; check the disk:"
                        + " {}",
                partition.getName(),
                files.aside(),
                damage.getMessage());
    }

    /// Sets the files aside permanently if they may have records that the cluster has lost. After a
    /// conflict in the default log, the catalogue may have lost the partition itself, or the fact
    /// that this node has a replica of it.
    void keepIfLastReplica() throws IOException {
        if (files.hasLog()
                && (files.hasConflictNote()
                        || (!wasOpen && ReplicaFiles.hasDefaultLogConflict(node.data())))) {
            Path aside = files.setAsideForGood();
            logger.error(
                    "the files of {} were set aside in {}. They may be the last copy of"
                            + " acknowledged records that the cluster has lost: read them with"
                            + " `proglog log dump --records {}`, append again what is missing, and"
                            + " then delete the directory",
                    partition
                            .filter(one -> Assignments.on(one, node.name()).isPresent())
                            .map(one -> "partition '%s'".formatted(one.getName()))
                            .orElse("a partition that the catalogue does not place on this node"),
                    aside,
                    aside.resolve("log"));
        }
    }
}
