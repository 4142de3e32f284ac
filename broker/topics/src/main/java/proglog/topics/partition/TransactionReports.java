package proglog.topics.partition;

import java.util.function.Predicate;
import proglog.logs.v1.LogInfo;
import proglog.topics.transactions.PartitionTransactions;
import proglog.topics.v1.OpenTransaction;
import proglog.topics.v1.ReplicaReport;

/// Carries the transaction that holds a partition back from a replica's report to people.
public final class TransactionReports {

    private TransactionReports() {}

    /// Adds the number of markers, and the transaction that begins at the last stable offset.
    public static void report(PartitionTransactions transactions, ReplicaReport.Builder report) {
        report.setMarkers(transactions.markers());
        transactions.open().stream()
                .findFirst()
                .filter(open -> open.getOffsetsCount() > 0)
                .ifPresent(report::setHoldingTransaction);
    }

    /// Copies that transaction to `info`, with its id only if the reader may see it.
    public static void describe(
            ReplicaReport report, Predicate<String> seesId, LogInfo.Builder info) {
        if (report.hasHoldingTransaction()) {
            OpenTransaction open = report.getHoldingTransaction();
            String id = open.getBegin().getId();
            info.setLastStableOffset(Math.max(report.getFirst(), open.getOffsets(0)))
                    .setTransactionBeginMillis(open.getBegin().getMillis())
                    .setTransactionalId(seesId.test(id) ? id : "");
        }
    }
}
