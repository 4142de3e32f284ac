package proglog.torture;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import proglog.OffsetRange;

/// Reads the logs of all nodes after the clients have stopped, and checks them against the history.
/// For one thread only.
record FinalCheck(
        TortureSettings settings,
        TortureCluster cluster,
        ClusterObserver observer,
        ClientContext context,
        ViolationLog violations) {

    private static final int LAST_WRITER = 999; // odd, so it has a producer id

    /// Adds what it finds to the violations.
    void run() throws InterruptedException {
        cluster.spare().kill();
        Operation.Append last = Writer.of(LAST_WRITER, settings.seed(), context).append(0, 1);
        if (!(last.outcome() instanceof Operation.Outcome.Acknowledged(long offset, var _))) {
            violations.add("appends continue after recovery", "not at the end: " + last);
            Checker.checkReaders(context.observed().differences()).forEach(violations::add);
            return;
        }
        observer.awaitAllCaughtUp();
        Map<String, Long> lengths = observer.lengths();
        List<RangeReading> logs = new ArrayList<>();
        for (TortureNode node : cluster.voters()) {
            logs.add(read(node, lengths.getOrDefault(node.name(), offset + 1)));
        }
        RangeReading longest = Collections.max(logs, Comparator.comparingLong(RangeReading::next));
        Checker.check(
                        new Evidence(
                                context.history().appends(),
                                context.history().reads(),
                                context.observed().completed(longest),
                                lengths,
                                context.observed().differences(),
                                context.observed().next()))
                .forEach(violations::add);
    }

    private RangeReading read(TortureNode node, long length) throws InterruptedException {
        RangeReading log =
                RangeReading.of(
                        node.name(),
                        context.connections().log(node.number())::stream,
                        new OffsetRange(0, length),
                        context.observed(),
                        context.patience());
        if (log.failure().isPresent()) {
            violations.add("every log can be read", log.failure().get());
        } else if (!settings.budget().isKeptBy(log)) {
            violations.add(
                    "only retention deletes records",
                    "%s begins at offset %s, and has %s bytes of values"
                            .formatted(node, log.first(), log.valueBytes()));
        }
        return log;
    }
}
