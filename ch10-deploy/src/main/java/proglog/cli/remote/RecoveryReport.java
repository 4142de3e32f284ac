package proglog.cli.remote;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import proglog.CommitLogException;
import proglog.Deadline;
import proglog.OutcomeUnknownException;
import proglog.cli.terminal.Table;
import proglog.grpc.cli.WaitNotice;
import proglog.loadbalance.ConsumerOffsets;
import proglog.loadbalance.PositionList;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.LogInfo;
import proglog.text.ShellCommand;

/// Says what `log recover` means for the groups and consumers of a log.
///
/// @param log its name
record RecoveryReport(Proglog cluster, String log, PrintWriter out) {

    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Duration POLL_PERIOD = Duration.ofMillis(100);

    /// Waits until the log has a leader again, and prints the report.
    void print() {
        LogInfo now = awaitLeader();
        if (log.equals("kafka:groups")) {
            out.println(
                    "each group resumes at the last committed offset that this replica"
                            + " has, and may read records again; a group without such an offset"
                            + " starts at its auto.offset.reset; to check the groups, run:"
                            + " proglog positions");
        } else {
            print(now.getRecoveredEnd());
        }
    }

    private LogInfo awaitLeader() {
        WaitNotice.waitFor("a leader of '%s'".formatted(log));
        Deadline deadline = Deadline.after(PATIENCE);
        String reason = "no leader has reported its new end yet";
        try {
            do {
                LogInfo now = cluster.logs().describe(log);
                if (!now.getLeader().isEmpty() && now.hasRecoveredEnd()) {
                    return now;
                }
            } while (deadline.pause(POLL_PERIOD));
        } catch (CommitLogException lost) {
            reason = String.valueOf(lost.getMessage());
        }
        throw new OutcomeUnknownException(
                "the recovery of '%1$s' goes on, but %2$s; see %3$s"
                        .formatted(
                                log,
                                reason,
                                ShellCommand.of("./proglog log describe").argument(log)));
    }

    private void print(long end) {
        out.println(
                ("records from offset %1$s on are lost, and new records reuse their offsets; every"
                                + " committed offset beyond %1$s is moved back to %1$s")
                        .formatted(end));
        try {
            List<PositionList.Entry> all =
                    new ConsumerOffsets(cluster.log(log).envelopes().channel())
                            .list().current().stream()
                                    .sorted(Comparator.comparing(PositionList.Entry::name))
                                    .toList();
            Table table = new Table("consumer", "position", "what happens");
            for (PositionList.Entry one : all) {
                table.add(
                        List.of(
                                one.name() + (one.owner().isEmpty() ? "" : " of " + one.owner()),
                                String.valueOf(one.offset()),
                                fate(one.name(), one.offset(), end)));
            }
            if (!all.isEmpty()) {
                table.print(out);
            }
        } catch (CommitLogException unknown) {
            out.println(
                    "the consumers cannot be listed (%s); to see them later: %s"
                            .formatted(
                                    unknown.getMessage(),
                                    ShellCommand.of("proglog positions").option("--log", log)));
        }
    }

    private static String fate(String name, long position, long end) {
        if (!name.startsWith(GroupPositions.PREFIX)) {
            return "resumes at its last surviving position; restart the consumer if it"
                    + " has read lost records";
        }
        return position < end
                ? "resumes at its committed offset"
                : "resumes with the first new record";
    }
}
