package proglog.kafka;

import java.util.Optional;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.RequestHeader;

/// A request with its header. Immutable.
///
/// @param body empty if the library does not know that version
record Request(RequestHeader header, Optional<AbstractRequest> body) {

    ApiKeys api() {
        return header.apiKey();
    }

    short version() {
        return header.apiVersion();
    }
}
