package proglog.torture.transactions;

import java.util.List;
import org.apache.kafka.common.requests.RequestHeader;

/// What a [Proxy] does to a request. After any fault but a late response, the proxy closes the
/// client's connection, so a late request arrives on a connection that carries no later one.
enum RequestFault {
    /// The request and its response pass.
    NONE("passed on"),
    /// The node handles the request, but the producer gets no response, and retries.
    LOSE_RESPONSE("whose response was lost"),
    /// The node handles the request, and the response holds its connection up for some seconds.
    DELAY_RESPONSE("whose response was late"),
    /// The request and its response pass, and the node gets the request again later.
    REPEAT("repeated late"),
    /// The producer retries at once, and the node gets the first attempt later.
    DELAY("delayed beyond their retry"),
    /// The producer is told to abort, and the node gets the batch later.
    GIVE_UP("delayed beyond an abort");

    /// The faults that leave the request alone.
    static final List<RequestFault> OF_RESPONSES = List.of(LOSE_RESPONSE, DELAY_RESPONSE);

    private final String words;

    RequestFault(String words) {
        this.words = words;
    }

    /// The faults that the guarantees cover for a request. Without KIP-890, a producer that is told
    /// to abort uses the batch's sequence number again, which no real node would allow.
    static List<RequestFault> coveredFor(RequestHeader header) {
        return switch (header.apiKey()) {
            case PRODUCE ->
                    Protocol.of(header).orElseThrow() == Protocol.OLD
                            ? List.of(LOSE_RESPONSE, DELAY_RESPONSE, REPEAT, DELAY)
                            : List.of(LOSE_RESPONSE, DELAY_RESPONSE, REPEAT, DELAY, GIVE_UP);
            case INIT_PRODUCER_ID,
                    END_TXN,
                    TXN_OFFSET_COMMIT,
                    ADD_OFFSETS_TO_TXN,
                    ADD_PARTITIONS_TO_TXN ->
                    List.of(LOSE_RESPONSE, DELAY_RESPONSE, REPEAT, DELAY);
            case FIND_COORDINATOR,
                    JOIN_GROUP,
                    SYNC_GROUP,
                    HEARTBEAT,
                    LEAVE_GROUP,
                    CONSUMER_GROUP_HEARTBEAT,
                    OFFSET_COMMIT,
                    OFFSET_FETCH,
                    FETCH ->
                    OF_RESPONSES;
            default -> List.of();
        };
    }

    /// Whether the connection carries further requests.
    boolean keepsConnection() {
        return this == NONE || this == DELAY_RESPONSE;
    }

    /// Whether the node gets the request without delay.
    boolean isSentAtOnce() {
        return this != DELAY && this != GIVE_UP;
    }

    String words() {
        return words;
    }
}
