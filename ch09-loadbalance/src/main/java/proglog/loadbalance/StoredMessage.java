package proglog.loadbalance;

import java.time.Instant;
import proglog.LogRecord;

/// A record of a [NamedLog]. Immutable.
///
/// @param offset its place in the log, counted from 0
/// @param appendedAt when it was appended; never earlier than the record before it
/// @param message its key, headers and value
public record StoredMessage(long offset, Instant appendedAt, Message message) {

    static StoredMessage of(LogRecord envelope) {
        return new StoredMessage(
                envelope.offset(), envelope.appendedAt(), Message.ofEnvelope(envelope.value()));
    }
}
