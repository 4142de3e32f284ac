package proglog.kafka.protocol;

import java.util.Optional;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.RequestHeader;

/// A request with its header. Immutable.
///
/// @param body empty if the library does not know that version
public record Request(RequestHeader header, Optional<AbstractRequest> body) {

    public ApiKeys api() {
        return header.apiKey();
    }

    public short version() {
        return header.apiVersion();
    }
}
