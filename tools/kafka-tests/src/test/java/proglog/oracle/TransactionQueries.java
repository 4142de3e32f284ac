package proglog.oracle;

import java.util.List;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/// Asks what the transactions of a story have left in its partitions, its group and the
/// coordinator.
record TransactionQueries(TransactionStory played, Story story, Dice dice) {

    private static final List<String> STATES =
            List.of("Ongoing", "Empty", "CompleteCommit", "CompleteAbort", "Dead", "ongoing");

    void any() {
        dice.<Runnable>of(this::read, this::read, this::lookUp, this::fetchOffsets, this::list)
                .run();
    }

    private void read() {
        int partition = dice.below(2);
        int offset = dice.of(0, dice.below(played.end(partition) + 1));
        IsolationLevel isolation =
                dice.mostly(IsolationLevel.READ_COMMITTED, IsolationLevel.READ_UNCOMMITTED);
        int bytes = dice.mostly(1 << 20, 1, 200);
        int version = story.version(ApiKeys.FETCH);
        played.ask(
                "Fetch " + isolation,
                "v%s of %s from %s, %s bytes".formatted(version, partition, offset, bytes),
                side -> side.partition(partition).read(offset, isolation, bytes, version));
    }

    private void lookUp() {
        int partition = dice.below(2);
        long time = dice.of(-1L, -1L, -2L, 0L, TransactionSide.TIME, TransactionSide.TIME + 1);
        IsolationLevel isolation = dice.of(IsolationLevel.values());
        int version = Math.max(2, story.version(ApiKeys.LIST_OFFSETS));
        played.ask(
                "ListOffsets " + isolation,
                "v%s of %s at %s".formatted(version, partition, time),
                side -> side.partition(partition).lookUp(time, isolation, version));
        played.ask(
                "DescribeProducers",
                played.id() + " in " + partition,
                side -> side.describeProducer(played.id(), partition));
    }

    private void fetchOffsets() {
        boolean isStable = dice.oneIn(2);
        boolean isAll = dice.oneIn(3);
        played.ask(
                "OffsetFetch" + (isStable ? " stable" : "") + (isAll ? " of all" : ""),
                "",
                side -> side.group().fetchOffsets(isStable, isAll));
    }

    private void list() {
        int version = story.version(ApiKeys.LIST_TRANSACTIONS);
        var filters = new ListTransactionsRequestData();
        if (dice.oneIn(2)) {
            filters.setStateFilters(
                    dice.few(() -> dice.among(STATES)).stream().distinct().toList());
        }
        if (version >= 1 && dice.oneIn(4)) {
            filters.setDurationFilter(3_600_000);
        }
        if (version >= 2 && dice.oneIn(2)) {
            filters.setTransactionalIdPattern(dice.of(".*ann", "ann", "", "("));
        }
        List<String> ids = dice.oneIn(3) ? List.of(played.id()) : List.of();
        played.ask(
                "ListTransactions",
                Fields.show(filters) + ids,
                side -> side.list(filters, ids, version));
    }
}
