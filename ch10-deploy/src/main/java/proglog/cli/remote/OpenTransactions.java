package proglog.cli.remote;

import java.io.PrintWriter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import proglog.cli.terminal.Table;
import proglog.logs.v1.LogInfo;
import tools.jackson.databind.node.ObjectNode;

/// Shows the transactions that hold the partitions of a topic back.
final class OpenTransactions {

    private OpenTransactions() {}

    /// Prints an empty line and a table, or nothing if no partition is held back.
    static void print(TopicView topic, PrintWriter out) {
        var held = topic.shown().stream().filter(one -> one.log().hasLastStableOffset()).toList();
        Table table =
                new Table("partition", "last stable offset", "transactional id", "open since");
        for (TopicView.Partition one : held) {
            String id = one.log().getTransactionalId();
            table.add(
                    List.of(
                            String.valueOf(one.number()),
                            String.valueOf(one.log().getLastStableOffset()),
                            id.isEmpty() ? "(not permitted)" : id,
                            since(one.log()).truncatedTo(ChronoUnit.SECONDS).toString()));
        }
        if (!held.isEmpty()) {
            out.println();
            table.print(out);
        }
    }

    /// Adds the transaction that holds `log` back to `json`, if there is one.
    static void add(LogInfo log, ObjectNode json) {
        if (log.hasLastStableOffset()) {
            String id = log.getTransactionalId();
            json.putObject("openTransaction")
                    .put("lastStableOffset", log.getLastStableOffset())
                    .put("transactionalId", id.isEmpty() ? null : id)
                    .put("since", since(log).toString());
        }
    }

    private static Instant since(LogInfo log) {
        return Instant.ofEpochMilli(log.getTransactionBeginMillis());
    }
}
