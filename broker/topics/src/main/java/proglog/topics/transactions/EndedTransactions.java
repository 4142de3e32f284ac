package proglog.topics.transactions;

import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import proglog.topics.v1.Marker;

/// The last transaction that each recent producer has ended in one partition. It keeps late
/// messages out. Not thread-safe.
final class EndedTransactions {

    private static final Duration REMEMBERED = Duration.ofHours(1); // far longer than any call

    private final SequencedMap<Long, Marker> last = new LinkedHashMap<>(); // the oldest first

    /// Whether the transaction of `marker` has ended.
    boolean contains(Marker marker) {
        Marker known = last.get(marker.getProducer().getId());
        return known != null && known.getNumber() >= marker.getNumber();
    }

    boolean hasProducer(long id) {
        return last.containsKey(id);
    }

    void add(Marker marker) {
        last.putLast(marker.getProducer().getId(), marker.toBuilder().clearId().build());
        while (hasExpired(last.firstEntry().getValue(), marker.getMillis())) {
            last.pollFirstEntry();
        }
    }

    private static boolean hasExpired(Marker marker, long millis) {
        return millis - marker.getMillis() > REMEMBERED.toMillis();
    }

    /// The number of producers at `millis`; 0 if the next marker frees them all.
    int size(long millis) {
        return last.isEmpty() || hasExpired(last.lastEntry().getValue(), millis) ? 0 : last.size();
    }

    Collection<Marker> all() {
        return last.values();
    }

    void restore(List<Marker> stored) {
        last.clear();
        stored.forEach(marker -> last.put(marker.getProducer().getId(), marker));
    }
}
