package proglog.torture.transactions;

import java.util.List;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestHeader;

/// What a [Proxy] does to a request. After a fault the proxy closes the producer's connection, so a
/// late request arrives on a connection that carries no later one.
enum RequestFault {
    /// The request and its response pass.
    NONE("passed on"),
    /// The node handles the request, but the producer gets no response, and retries.
    LOSE_RESPONSE("whose response was lost"),
    /// The request and its response pass, and the node gets the request again later.
    REPEAT("repeated late"),
    /// The producer retries at once, and the node gets the first attempt later.
    DELAY("delayed beyond their retry"),
    /// The producer is told to abort, and the node gets the batch later.
    GIVE_UP("delayed beyond an abort");

    private final String words;

    RequestFault(String words) {
        this.words = words;
    }

    /// The faults that the guarantees cover for a request. Without KIP-890, a late batch that the
    /// partition has not stored yet may join the next transaction, as in Kafka.
    static List<RequestFault> coveredFor(RequestHeader header) {
        boolean isProduce = header.apiKey() == ApiKeys.PRODUCE;
        return Protocol.of(header)
                .map(protocol -> {
                    if (!isProduce) {
                        return List.of(LOSE_RESPONSE, REPEAT, DELAY);
                    }
                    return protocol == Protocol.OLD
                            ? List.of(LOSE_RESPONSE, REPEAT)
                            : List.of(LOSE_RESPONSE, REPEAT, DELAY, GIVE_UP);
                })
                .orElse(List.of());
    }

    /// Whether the node gets the request without delay.
    boolean isSentAtOnce() {
        return this != DELAY && this != GIVE_UP;
    }

    String words() {
        return words;
    }
}
