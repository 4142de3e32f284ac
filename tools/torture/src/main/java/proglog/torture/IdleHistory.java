package proglog.torture;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/// What the clients of [IdlePartitions] were told, and its comparison with the final partitions.
/// Every append has a value of its own, and is sent once. For many threads. Times are nanoseconds
/// of granted time.
final class IdleHistory {

    static final String LOST = "no acknowledged record is lost";
    static final String ONCE = "a partition has each record at most once, and no other record";
    static final String ORDER = "a partition has its records in the order of their appends";
    static final String STALE = "a partition that wakes serves nothing stale";
    static final String SAME = "readers get the records of the final partition";

    /// A fetch does not confirm the leadership, so a healthy node may miss another leader's records
    /// for this long.
    static final Duration DEPOSED = Duration.ofSeconds(5);

    private static final int EXAMPLES = 5; // of each broken promise

    private final Map<Integer, List<Append>> appends = new HashMap<>(); // guarded by this
    private final Map<Integer, List<Read>> reads = new HashMap<>(); // guarded by this

    /// An append of one record to `node`. Immutable.
    ///
    /// @param offset empty unless the append was acknowledged
    record Append(int partition, int node, long value, long start, long end, OptionalLong offset) {}

    /// A record of a partition. Immutable.
    record Stored(long offset, long value) {}

    /// How current a response has to be.
    enum Freshness {
        /// It has every record that was acknowledged before it was asked for.
        LINEARIZABLE,
        /// It has those that its node has acknowledged, and all that are older than [#DEPOSED].
        FETCH,
        /// It has those that its node has acknowledged.
        FETCH_FROM_SICK_NODE
    }

    /// A response of `node` with the end of a partition. Immutable.
    ///
    /// @param next the offset after the last record
    /// @param records those that the response had
    record Read(
            int partition,
            int node,
            Freshness freshness,
            long start,
            long next,
            List<Stored> records) {

        private boolean mustHave(Append append) {
            boolean isOwn = append.node() == node && append.end() < start;
            return switch (freshness) {
                case LINEARIZABLE -> append.end() < start;
                case FETCH -> isOwn || append.end() < start - DEPOSED.toNanos();
                case FETCH_FROM_SICK_NODE -> isOwn;
            };
        }
    }

    synchronized void add(Append append) {
        appends.computeIfAbsent(append.partition(), _ -> new ArrayList<>()).add(append);
    }

    synchronized void add(Read read) {
        reads.computeIfAbsent(read.partition(), _ -> new ArrayList<>()).add(read);
    }

    /// The offset after the last acknowledged record of `partition`.
    synchronized long next(int partition) {
        return acknowledged(partition).stream().mapToLong(one -> offset(one) + 1).max().orElse(0);
    }

    /// The first violations of each promise, given all records of these `partitions`.
    synchronized List<Violation> check(Map<Integer, List<Stored>> partitions) {
        List<Violation> found = new ArrayList<>();
        partitions.forEach((partition, log) -> {
            Findings findings =
                    (promise, evidence) -> {
                        if (found.stream().filter(one -> one.promise().equals(promise)).count()
                                < EXAMPLES) {
                            found.add(
                                    new Violation(
                                            promise,
                                            "%s:%s %s"
                                                    .formatted(
                                                            IdlePartitions.TOPIC,
                                                            partition,
                                                            evidence)));
                        }
                    };
            checkRecords(partition, log, findings);
            checkAppends(partition, log, findings);
            checkReads(partition, log, findings);
        });
        return found;
    }

    private interface Findings {
        void add(String promise, String evidence);
    }

    private void checkRecords(int partition, List<Stored> log, Findings findings) {
        Set<Long> unseen =
                appends.getOrDefault(partition, List.of()).stream()
                        .map(Append::value)
                        .collect(Collectors.toCollection(HashSet::new));
        long next = 0;
        for (Stored stored : log) {
            if (!unseen.remove(stored.value())) {
                findings.add(ONCE, "has %s more often than it was sent".formatted(stored));
            }
            if (stored.offset() != next) {
                findings.add(ORDER, "has %s in the place of offset %s".formatted(stored, next));
            }
            next = stored.offset() + 1;
        }
    }

    private void checkAppends(int partition, List<Stored> log, Findings findings) {
        Map<Long, Long> offsets =
                log.stream().collect(Collectors.toMap(Stored::value, Stored::offset, Math::min));
        List<Append> acknowledged = acknowledged(partition);
        for (Append append : appends.getOrDefault(partition, List.of())) {
            Long offset = offsets.get(append.value());
            if (offset == null) {
                append.offset().ifPresent(_ -> findings.add(LOST, "lacks " + append));
            } else if (append.offset().orElse(offset) != offset) {
                findings.add(ORDER, "has %s at offset %s".formatted(append, offset));
            } else {
                acknowledged.stream()
                        .filter(earlier ->
                                earlier.end() < append.start() && offset(earlier) > offset)
                        .findFirst()
                        .ifPresent(earlier ->
                                findings.add(ORDER, "has %s before %s".formatted(append, earlier)));
            }
        }
    }

    private void checkReads(int partition, List<Stored> log, Findings findings) {
        Set<Stored> stored = new HashSet<>(log);
        long next = log.isEmpty() ? 0 : log.getLast().offset() + 1;
        List<Append> acknowledged = acknowledged(partition);
        for (Read read : reads.getOrDefault(partition, List.of())) {
            acknowledged.stream()
                    .filter(append -> offset(append) >= read.next() && read.mustHave(append))
                    .findFirst()
                    .ifPresent(append ->
                            findings.add(STALE, "served %s after %s".formatted(read, append)));
            if (read.next() > next || !stored.containsAll(read.records())) {
                findings.add(SAME, "ends at offset %s, and served %s".formatted(next, read));
            }
        }
    }

    private List<Append> acknowledged(int partition) {
        return appends.getOrDefault(partition, List.of()).stream()
                .filter(append -> append.offset().isPresent())
                .toList();
    }

    private static long offset(Append acknowledged) {
        return acknowledged.offset().orElseThrow();
    }
}
