package proglog.topics.transactions;

import java.util.LinkedHashMap;
import java.util.OptionalLong;
import java.util.SequencedMap;
import proglog.topics.v1.Marker;
import proglog.topics.v1.ProducerEpoch;

/// When this replica has applied the last abort of each producer, as a `System.nanoTime`. A batch
/// on a connection from before that time may belong to the aborted transaction. Thread-safe.
///
/// The times are not replicated, because they are compared with those of this node's connections.
/// Where an abort is evicted or is part of a snapshot, its time counts for all producers.
public final class RecentAborts {

    static final int MAX_PRODUCERS = 256;

    private final SequencedMap<Long, Abort> last = new LinkedHashMap<>(); // by producer id
    private OptionalLong ofOthers = OptionalLong.empty();

    private record Abort(int epoch, long nanos) {}

    public synchronized void applied(Marker marker) {
        if (marker.getKind() == Marker.Kind.KIND_ABORT) {
            ProducerEpoch producer = marker.getProducer();
            last.putLast(producer.getId(), new Abort(producer.getEpoch(), System.nanoTime()));
        }
        if (last.size() > MAX_PRODUCERS) {
            ofOthers = OptionalLong.of(last.pollFirstEntry().getValue().nanos());
        }
    }

    public synchronized void restored() {
        last.clear();
        ofOthers = OptionalLong.of(System.nanoTime());
    }

    /// A time after which `producer` has had no abort; empty if it has never had one.
    public synchronized OptionalLong last(ProducerEpoch producer) {
        Abort own = last.get(producer.getId());
        if (own == null) {
            return ofOthers;
        }
        return own.epoch() < producer.getEpoch()
                ? OptionalLong.empty()
                : OptionalLong.of(own.nanos());
    }
}
