package proglog.kafka.fetch;

import io.netty.buffer.ByteBuf;
import java.util.List;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.FetchMetadata;
import org.apache.kafka.common.requests.FetchRequest;
import proglog.kafka.network.Connection;
import proglog.kafka.protocol.Wire;

/// Watches for the request that closes the session of a waiting fetch. Java's consumer sends it
/// behind that fetch, and its `close` waits for both responses. For the connection's thread.
///
/// No other request ends the wait, or a client that keeps two fetches in flight would spin.
final class ClosingFetch {

    private final FetchRequestData waiting;
    private final Connection connection;
    private int seen; // of the requests behind the waiting one
    private boolean hasArrived;

    ClosingFetch(FetchRequestData waiting, Connection connection) {
        this.waiting = waiting;
        this.connection = connection;
    }

    boolean hasArrived() {
        if (waiting.sessionEpoch() != FetchMetadata.FINAL_EPOCH) { // or it has no session
            List<ByteBuf> behind = connection.behind();
            while (!hasArrived && seen < behind.size()) {
                hasArrived = closes(behind.get(seen++));
            }
        }
        return hasArrived;
    }

    // If the waiting fetch begins the session, the client does not know the new id yet, and repeats
    // the id of that fetch.
    private boolean closes(ByteBuf frame) {
        try {
            return frame.getShort(0) == ApiKeys.FETCH.id
                    && Wire.read(frame).body().orElseThrow() instanceof FetchRequest next
                    && next.data().sessionEpoch() == FetchMetadata.FINAL_EPOCH
                    && next.data().sessionId() == waiting.sessionId();
        } catch (RuntimeException _) {
            return false; // the connection rejects a malformed request in its turn
        }
    }
}
