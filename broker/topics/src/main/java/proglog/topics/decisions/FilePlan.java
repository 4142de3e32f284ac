package proglog.topics.decisions;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import proglog.topics.catalogue.Assignments;
import proglog.topics.catalogue.PartitionIds;
import proglog.topics.cluster.PartitionEdit;
import proglog.topics.cluster.ReplicaSet;
import proglog.topics.decisions.Step.FileChange;
import proglog.topics.decisions.Step.Work;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry;
import proglog.topics.v1.ReplicaEntry.Phase;

/// Decides the next step that makes the `files` of a closed replica match the catalogue. A replica
/// opens only with the ticket that the catalogue has, and no step deletes what may be the last
/// files with an acknowledged record. Immutable.
///
/// @param partition empty if it is deleted
/// @param own empty unless the catalogue places a replica on this node
/// @param corruption why the replica could not be opened with these files
/// @param wasShared whether several partitions have had this id
/// @param wasOpen whether this process has had the replica open
/// @param isComplete see [Birth#isComplete]
record FilePlan(
        FileView files,
        Optional<PartitionEntry> partition,
        Optional<ReplicaEntry> own,
        Optional<String> corruption,
        boolean wasShared,
        boolean wasOpen,
        boolean isComplete) {

    /// The next step; empty while the replica must wait for the catalogue.
    Optional<Work> next() {
        return separation()
                .map(this::change)
                .or(() -> own.isEmpty() ? Optional.of(change(removal())) : advance(own.get()));
    }

    /// Why `work` must wait, although it is [#next].
    ///
    /// A leader without this replica has every acknowledged record. Until there is such a leader,
    /// corrupt files may be the only files with some record.
    Optional<String> obstacle(Work work, BooleanSupplier isLedByAnother) {
        return switch (work) {
            case Step.Seed(var desired) when !files.maySeed(own.orElseThrow()) ->
                    Optional.of(
                            ("%s: stop the node and copy another replica's files into %s,"
                                            + " or go on empty with proglog log recover")
                                    .formatted(
                                            ReplicaSet.NO_FILES,
                                            PartitionIds.directory(desired.getId())));
            case Step.OnFiles(_, var desired, String reason)
                    when !reason.isEmpty()
                            && (isIndispensable(desired.orElseThrow())
                                    || !isLedByAnother.getAsBoolean()) ->
                    Optional.of(
                            "its files are corrupt, and no other replica is the leader: " + reason);
            default -> Optional.empty();
        };
    }

    // Without this voter, the other one has no majority to admit it again.
    private boolean isIndispensable(PartitionEntry desired) {
        return Assignments.votes(own.orElseThrow())
                && desired.getReplicasCount() < Assignments.REPLICATION_FACTOR;
    }

    private Optional<Work> advance(ReplicaEntry replica) {
        PartitionEntry desired = partition.orElseThrow();
        boolean isClaimed = files.areClaimedBy(replica);
        if (replica.getPhase() == Phase.PHASE_SEED) {
            boolean hasFiles = files.hasLog() || (files.ticket() != 0 && isComplete);
            return Optional.of(
                    hasFiles || !replica.getMayBeEmpty()
                            ? new Step.Seed(desired)
                            : change(FileChange.NEW_TICKET));
        } else if (!isClaimed && (!replica.getIsLeaving() || isNewFounder(replica))) {
            return Optional.of(claim(desired, replica));
        } else if (isClaimed && replica.getPhase() != Phase.PHASE_FENCED) {
            return Optional.of(open(desired, replica));
        }
        return Optional.empty();
    }

    // Only such a founder is known never to have voted. Raft counts it from the start, so the
    // others may need its vote even to remove it.
    private static boolean isNewFounder(ReplicaEntry replica) {
        return replica.getPhase() == Phase.PHASE_FOUNDER && replica.getTicket() == 0;
    }

    // A ticket whose proposal is in doubt is proposed again, because the first proposal may still
    // be committed.
    private Work claim(PartitionEntry desired, ReplicaEntry replica) {
        if (files.ticket() != 0 && files.ticket() != replica.getTicket() && !files.hasLog()) {
            return isComplete
                    ? new Step.StoreClaim(PartitionEdit.claim(desired, replica, files.ticket()))
                    : change(FileChange.COMPLETE);
        }
        return change(mayBeLast() ? FileChange.KEEP_LAST : FileChange.NEW_TICKET);
    }

    private Work open(PartitionEntry desired, ReplicaEntry replica) {
        if (wasShared && !files.isSeparated()) {
            return change(FileChange.MARK_SEPARATED);
        }
        Optional<String> reason =
                files.hasConflictNote()
                        ? Optional.of("a leader lacked entries that are committed here")
                        : files.hasDamageNote()
                                ? Optional.of("the engine has found corruption")
                                : corruption;
        if (reason.isEmpty()) {
            return new Step.Open(desired, replica, desired.getReplicasCount() > 1);
        }
        boolean isLast = files.hasConflictNote() && files.hasLog();
        return new Step.OnFiles(
                isLast ? FileChange.KEEP_LAST : FileChange.SET_ASIDE_CORRUPT,
                partition,
                reason.get());
    }

    // The replica of an earlier generation may have records that the recovered partition lacks.
    private FileChange removal() {
        if (mayBeLast()) {
            return FileChange.KEEP_LAST;
        } else if (partition.isEmpty()) {
            return FileChange.DELETE_ALL;
        }
        boolean isFormer =
                files.hasLog()
                        && files.ticket() != 0
                        && !files.group().equals(Assignments.group(partition.get()));
        return isFormer ? FileChange.SET_ASIDE_FORMER : FileChange.DELETE;
    }

    // After a conflict in the default log, the catalogue may have lost the partition itself, or the
    // fact that this node has a replica of it.
    private boolean mayBeLast() {
        return files.hasLog()
                && (files.hasConflictNote() || (!wasOpen && files.hadClusterConflict()));
    }

    // Under an id that was shared, only the files with the partition's ticket stay, and none is
    // deleted. An earlier version has set the files of one partition aside when it opened the
    // other, so they return from there. A restore has chosen the files of a seed, and dropped the
    // tickets.
    private Optional<FileChange> separation() {
        if (!wasShared || own.filter(one -> one.getPhase() == Phase.PHASE_SEED).isPresent()) {
            return Optional.empty();
        }
        Optional<FileView> aside = files.aside().filter(one -> !one.isSeparated());
        boolean areForeign = !files.isSeparated() && !isOwn(files);
        if (areForeign && files.ticket() != 0 && aside.filter(this::isOwn).isPresent()) {
            return Optional.of(FileChange.TAKE_BACK);
        } else if (areForeign && files.hasLog()) {
            return Optional.of(FileChange.KEEP_SHARED);
        }
        return aside.map(_ -> FileChange.KEEP_SHARED_ASIDE);
    }

    private boolean isOwn(FileView some) {
        return some.ticket() != 0
                && own.filter(one -> one.getTicket() == some.ticket()).isPresent();
    }

    private Work change(FileChange change) {
        return new Step.OnFiles(change, partition, "");
    }
}
