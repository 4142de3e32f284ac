package proglog.named;

import java.util.function.Predicate;
import proglog.logs.v1.LogInfo;
import proglog.named.v1.CopyReport;
import proglog.named.v1.OpenTransaction;

/// Carries the transaction that holds a partition back from a replica's report to people.
final class TransactionReports {

    private TransactionReports() {}

    /// Adds the transaction that begins at the last stable offset, if there is one.
    static void report(PartitionTransactions transactions, CopyReport.Builder report) {
        transactions.open().stream()
                .findFirst()
                .filter(open -> open.getOffsetsCount() > 0)
                .ifPresent(report::setHoldingTransaction);
    }

    /// Copies that transaction to `info`, with its id only if the reader may see it.
    static void describe(CopyReport report, Predicate<String> seesId, LogInfo.Builder info) {
        if (report.hasHoldingTransaction()) {
            OpenTransaction open = report.getHoldingTransaction();
            String id = open.getBegin().getId();
            info.setLastStableOffset(Math.max(report.getFirst(), open.getOffsets(0)))
                    .setTransactionBeginMillis(open.getBegin().getMillis())
                    .setTransactionalId(seesId.test(id) ? id : "");
        }
    }
}
