package proglog.torture.transactions;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import proglog.torture.progress.Patience;

/// Finds the times in which an open transaction held a partition's last stable offset back.
///
/// A record that exists belongs to a transaction that has begun, so the last stable offset must
/// pass that record within the transaction's timeout. Only time within one working period counts,
/// since a new coordinator may start the timeout again. All times are granted times.
final class StableOffsets {

    /// The timeout of the run's transactions.
    static final Duration TIMEOUT = Duration.ofSeconds(5);

    /// The timeout, and the time for which a partition may stall while one node is sick.
    static final Duration LIMIT = TIMEOUT.plus(Patience.FAILOVER);

    private StableOffsets() {}

    /// The record at `offset` existed from `start` on, and was not stable before `end`.
    private record Hold(TopicPartition partition, long offset, long start, long end) {

        Duration within(List<Harness.Period> working) {
            return new Harness.Period(start, end).longestWithin(working);
        }
    }

    static List<Promise.Broken> check(List<OffsetSample> samples, List<Harness.Period> working) {
        return holds(samples)
                .filter(hold -> hold.within(working).compareTo(LIMIT) > 0)
                .map(hold ->
                        Promise.NO_HANGING.broken(
                                "it stayed at %s@%s from %s s to %s s of granted time, at most %s s are allowed"
                                        .formatted(
                                                hold.partition(),
                                                hold.offset(),
                                                Duration.ofNanos(hold.start()).toSeconds(),
                                                Duration.ofNanos(hold.end()).toSeconds(),
                                                LIMIT.toSeconds())))
                .toList();
    }

    /// The longest time for which a record was not stable within one of the `working` periods.
    static Duration longest(List<OffsetSample> samples, List<Harness.Period> working) {
        return holds(samples)
                .map(hold -> hold.within(working))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    private static Stream<Hold> holds(List<OffsetSample> samples) {
        return samples.stream()
                .collect(Collectors.groupingBy(OffsetSample::partition))
                .values()
                .stream()
                .flatMap(own -> holdsOfPartition(own).stream());
    }

    private static List<Hold> holdsOfPartition(List<OffsetSample> samples) {
        List<Hold> holds = new ArrayList<>();
        long stable = 0;
        int first = 0; // the first sample that has a record at the last stable offset
        for (int i = 0; i < samples.size(); i++) {
            OffsetSample sample = samples.get(i);
            if (sample.stable() < stable) {
                continue; // a deposed leader tells an offset of the past
            }
            stable = sample.stable();
            while (first <= i && samples.get(first).end() <= stable) {
                first++;
            }
            if (first <= i) {
                if (!holds.isEmpty() && holds.getLast().offset() == stable) {
                    holds.removeLast();
                }
                long start = samples.get(first).time();
                holds.add(new Hold(sample.partition(), stable, start, sample.time()));
            }
        }
        return holds;
    }
}
