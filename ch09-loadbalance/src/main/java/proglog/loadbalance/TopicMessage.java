package proglog.loadbalance;

import java.time.Instant;
import java.util.OptionalLong;

/// A record of a [Topic]. Immutable.
///
/// @param partition counted from 0
/// @param offset the record's offset in that partition
/// @param appendedAt when the record was appended
/// @param message its key, headers and value
/// @param timestampMillis what its producer has given it, as each of Kafka's producers does
public record TopicMessage(
        int partition,
        long offset,
        Instant appendedAt,
        Message message,
        OptionalLong timestampMillis) {}
