package proglog.kafka.produce;

import com.google.common.hash.Hashing;
import io.netty.util.AttributeKey;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import proglog.kafka.network.Connection;

/// Tells a timely request of a transaction from a late one, by its connection. Only the
/// connection's thread uses it.
///
/// A client whose request times out abandons the connection, and goes on with another. The request
/// may still arrive, and without KIP-890 it does not say which transaction it means. But a request
/// is timely if its producer has used the connection since the last moment at which it could have
/// abandoned it. Where the node does not know that, it rejects the request with an error that
/// clients retry. The retry proves that the producer is present; nobody retries a late request.
public final class Presence {

    private static final AttributeKey<Presence> KEY = AttributeKey.valueOf("proglog.presence");
    private static final int MAX_ENTRIES = 256;

    private final long connectedNanos;
    private final SequencedMap<Long, Long> shownNanos = new LinkedHashMap<>(); // by id
    private final Map<Doubted, Long> rejectedNanos = new HashMap<>();

    private record Doubted(long id, int request) {}

    Presence(long connectedNanos) {
        this.connectedNanos = connectedNanos;
    }

    public static Presence on(Connection connection) {
        var attribute = connection.client().channel().attr(KEY);
        if (attribute.get() == null) {
            attribute.set(new Presence(connection.client().connectedNanos()));
        }
        return attribute.get();
    }

    /// Stands for the transactional `id`, which may be long.
    public static long fingerprint(String id) {
        return Hashing.murmur3_128().hashUnencodedChars(id).asLong();
    }

    /// Notes that the producer of `id` had not abandoned the connection at `nanos`.
    public void show(String id, long nanos) {
        shownNanos.putLast(fingerprint(id), nanos);
        if (shownNanos.size() > MAX_ENTRIES) {
            shownNanos.pollFirstEntry();
        }
    }

    /// Whether the producer of `id` has opened or used the connection at `nanos` or later.
    public boolean isShownSince(String id, long nanos) {
        return shownNanos.getOrDefault(fingerprint(id), connectedNanos) - nanos >= 0;
    }

    /// Whether `request` is the retry of one that was rejected at `nanos` or later. If it is not,
    /// the caller must reject it. A request of another content proves nothing, because several late
    /// ones may follow each other.
    public boolean isRetrySince(String id, long nanos, Object request) {
        Doubted doubted = new Doubted(fingerprint(id), request.hashCode());
        Long rejected = rejectedNanos.put(doubted, System.nanoTime());
        if (rejected != null && rejected - nanos >= 0) {
            rejectedNanos.keySet().removeIf(one -> one.id() == doubted.id());
            show(id, rejected);
            return true;
        }
        if (rejectedNanos.size() > MAX_ENTRIES) { // a new connection is in no doubt
            throw new IllegalStateException(
                    "its requests may belong to earlier transactions; a live producer retries"
                            + " them");
        }
        return false;
    }
}
