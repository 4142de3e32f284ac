package proglog.kafka.protocol;

import org.apache.kafka.common.protocol.ApiKeys;

/// What a connection must know of a request before a handler sees it: its size, and whether it
/// waits for earlier requests.
public enum RequestKind {

    /// Starts while earlier requests of its connection still wait. This is Produce, whose batches
    /// stay in the request's bytes.
    OVERLAPPING(Limits.PRODUCE_BYTES, 1),

    /// Starts when all earlier requests have ended, and may then wait as long as its client likes.
    EXCLUSIVE(Limits.OTHER_REQUEST_BYTES, 16);

    private final int maxBytes;
    private final int parsedFactor;

    RequestKind(int maxBytes, int parsedFactor) {
        this.maxBytes = maxBytes;
        this.parsedFactor = parsedFactor;
    }

    /// The kind for `apiKey`, which comes from a client and so may be unknown.
    public static RequestKind of(short apiKey) {
        return apiKey == ApiKeys.PRODUCE.id ? OVERLAPPING : EXCLUSIVE;
    }

    /// The limit of a request on the wire.
    public int maxBytes() {
        return maxBytes;
    }

    /// The memory to reserve for a request of `length` bytes and its parsed form.
    public long memory(int length) {
        return (long) length * parsedFactor;
    }
}
