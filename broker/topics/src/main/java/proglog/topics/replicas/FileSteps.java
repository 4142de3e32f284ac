package proglog.topics.replicas;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.CorruptLogException;
import proglog.text.ShellCommand;
import proglog.topics.catalogue.Assignments;
import proglog.topics.catalogue.ClusterFormat;
import proglog.topics.catalogue.History;
import proglog.topics.decisions.FileView;
import proglog.topics.decisions.NodeEvent;
import proglog.topics.decisions.Step;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.Recovery;

/// Takes the steps that a `FilePlan` has chosen for the `files` of a closed replica.
record FileSteps(ReplicaContext node, ReplicaFiles files) {

    private static final Logger logger = LoggerFactory.getLogger(FileSteps.class);

    Step.Result change(Step.OnFiles step) throws IOException {
        String name = step.partition().map(PartitionEntry::getName).orElse("");
        switch (step.change()) {
            case NONE -> {}
            case NEW_TICKET -> {
                files.setAside();
                var _ = files.newTicket(step.partition().orElseThrow());
            }
            case COMPLETE -> files.complete(step.partition().orElseThrow());
            case KEEP_LAST -> logLast(files.setAsideForGood(), step.partition());
            case KEEP_SHARED -> logShared(files.setAsideForGood());
            case KEEP_SHARED_ASIDE -> logShared(files.keepAsideForGood());
            case TAKE_BACK -> {
                if (files.hasLog()) {
                    logShared(files.setAsideForGood());
                }
                files.takeBack();
            }
            case MARK_SEPARATED -> files.markSeparated();
            case SET_ASIDE_CORRUPT -> {
                files.setAside();
                DiskMetrics.countDamage(node.telemetry().meter(), step.partition().orElseThrow());
                logger.error(
                        "the files of partition '{}' are corrupt, and were set aside in {}; check"
                                + " the disk: {}",
                        name,
                        files.aside(),
                        step.corruption());
            }
            case SET_ASIDE_FORMER -> {
                files.setAside();
                logger.warn(
                        "partition '{}' was recovered without this replica, which is now in {}",
                        name,
                        files.aside());
            }
            case DELETE -> files.delete();
            case DELETE_ALL -> {
                files.delete();
                files.deleteAside();
            }
        }
        return new Step.Found(view());
    }

    private FileView view() throws IOException {
        return files.view(node.data(), node.catalogue().sharedIds().wasEverShared(files.id()));
    }

    private static void logShared(Path kept) {
        logger.error(
                "files under an id that two partitions have had were set aside in {}: read them"
                        + " with `{}`, append again what is missing,"
                        + " and then delete the directory",
                kept,
                ShellCommand.of("proglog log dump --records").argument(kept.resolve("log")));
    }

    private void logLast(Path kept, Optional<PartitionEntry> partition) {
        logger.error(
                "the files of {} were set aside in {}. They may be the last copy of acknowledged"
                    + " records that the cluster has lost: read them with `{}`, append again what"
                    + " is missing, and then delete the directory",
                partition
                        .filter(one -> Assignments.on(one, node.name()).isPresent())
                        .map(one -> "partition '%s'".formatted(one.getName()))
                        .orElse("a partition that the catalogue does not place on this node"),
                kept,
                ShellCommand.of("proglog log dump --records").argument(kept.resolve("log")));
    }

    // A ticket whose proposal is in doubt is proposed again, because it may still be committed.
    void seed(PartitionEntry partition) throws IOException {
        require(view().maySeed(Assignments.on(partition, node.name()).orElseThrow()));
        Recovery recovery = History.begin(partition, node.config(partition));
        Optional<Long> proposed = files.ticket();
        long ticket = proposed.isPresent() ? proposed.get() : files.newTicket(partition);
        ReplicaFiles.syncRoot(node.data());
        node.editor()
                .edit(
                        partition,
                        now ->
                                Assignments.seedAsVoter(
                                        History.of(now).with(recovery), node.name(), ticket));
    }

    // A step may have waited long since the files were inspected. Without its files a replica
    // would join its group empty and unfenced.
    private static void require(boolean areAsInspected) throws IOException {
        if (!areAsInspected) {
            throw new IOException("its files have changed since they were inspected");
        }
    }

    /// Adds the replica to `open`, unless its files are corrupt.
    Step.Result open(Step.Open step, OpenReplicas open) throws IOException {
        require(view().areClaimedBy(step.replica()));
        Replica replica;
        try {
            if (step.needsVote()) {
                files.requireVote(node.config(step.partition(), step.replica()));
            }
            replica = Replica.open(node, step.partition(), step.replica());
        } catch (CorruptLogException damage) {
            ClusterFormat.requireKnown(damage);
            return new Step.Corrupt(view(), String.valueOf(damage.getMessage()));
        } catch (IOException failure) {
            if (!files.lacksSnapshot()) {
                throw failure;
            }
            return new Step.Corrupt(view(), "its snapshot is missing");
        }
        try {
            files.markOpened();
        } catch (IOException | RuntimeException failure) {
            replica.close();
            throw failure;
        }
        open.add(replica);
        var _ =
                replica.failure()
                        .thenAccept(
                                why -> node.link().post(new NodeEvent.RaftFailed(files.id(), why)));
        return new Step.Done();
    }
}
