package proglog.topics;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import proglog.Bytes;
import proglog.CommitLogException;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.jraft.NodeFiles;
import proglog.loadbalance.FanOut;
import proglog.topics.catalogue.AgeClock;
import proglog.topics.catalogue.Catalogue;
import proglog.topics.catalogue.ClusterFormat;
import proglog.topics.catalogue.TimeText;
import proglog.topics.groups.OffsetsRetention;
import proglog.topics.replicas.ReplicaContext;
import proglog.topics.replicas.ReplicaFiles;
import proglog.topics.v1.Change;

/// Stops the [AgeClock] in the files of a node that is being restored or recovered. Immutable.
///
/// A backup does not say when it was taken, so the clock stands from the last append in any of its
/// logs. That is never later than the backup, so nothing expires early.
///
/// @param node the configuration of its default log
public record StoppedClock(ConsensusConfig node) {

    /// The command with which the new cluster must begin. It stops the clock from the beginning of
    /// time, which is safe if the process dies before [#date].
    public static Bytes command() {
        return command(0);
    }

    private static Bytes command(long millis) {
        return Catalogue.command(
                Change.newBuilder()
                        .setStopsClockMillis(millis)
                        .setFormat(ClusterFormat.ALLOCATED_IDS)
                        .build());
    }

    /// Lets the clock stand from the last append on. The node's log must have the [#command].
    public void date() throws IOException {
        List<Callable<Long>> logs = new ArrayList<>();
        logs.add(() -> lastAppend(node));
        for (long id : ReplicaFiles.ids(node.directory())) {
            if (ReplicaFiles.of(node.directory(), id).hasLog()) {
                logs.add(() -> lastAppend(ReplicaContext.config(node, id)));
            }
        }
        long now = System.currentTimeMillis(); // a later time is from a clock that was ahead
        long last = FanOut.onFiles(logs).stream().filter(time -> time <= now).reduce(0L, Math::max);
        new NodeFiles(node.directory()).append(node, List.of(command(last)));
    }

    private static long lastAppend(ConsensusConfig log) {
        try {
            return TimeUnit.NANOSECONDS.toMillis(
                    new NodeFiles(log.directory())
                            .inspect(
                                    log,
                                    (entries, _) ->
                                            entries.nextOffset() == 0
                                                    ? 0L
                                                    : entries.read(entries.nextIndex() - 1)
                                                            .timeNanos()));
        } catch (IOException | CommitLogException _) { // the node reports that at its start
            return 0;
        }
    }

    /// Lines that tell the operator of the hold, of what is due at its end, and of how to keep
    /// that. Does not fail, because the restore or recovery is done.
    public List<String> report(Duration offsetsRetention) {
        List<String> lines = new ArrayList<>();
        lines.add(
                "retention and all other deletion by age wait for %s from this node's start; the time between the last append and that start counts towards no age"
                        .formatted(TimeText.of(AgeClock.HOLD)));
        try {
            List<String> due =
                    DueData.afterHold(node, System.currentTimeMillis())
                            .lines(new OffsetsRetention(offsetsRetention));
            lines.add(
                    due.isEmpty()
                            ? "nothing is due when this hold ends"
                            : "WARNING: when this hold ends, the cluster deletes:");
            due.forEach(line -> lines.add("  " + line));
        } catch (IOException | CommitLogException failure) {
            lines.add(
                    "WARNING: what is due then cannot be listed (%s): check the retention of each topic with proglog topic describe"
                            .formatted(failure.getMessage()));
        }
        lines.add(
                "to extend the hold: proglog topic expiry --hold 7d; to end it: proglog topic"
                        + " expiry --release");
        return lines;
    }
}
