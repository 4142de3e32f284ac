package proglog.grpc.cli;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import proglog.Bytes;
import proglog.LogRecord;

/// A record as it is printed. Only those of the broker's topics have keys and headers. Immutable.
///
/// @param record its offset, time and value
/// @param key its key, if it has one
/// @param headers their names and values, in order
/// @param timestampMillis what its producer has given it, as each of Kafka's producers does
public record ShownRecord(
        LogRecord record,
        Optional<Bytes> key,
        List<Map.Entry<String, Bytes>> headers,
        OptionalLong timestampMillis) {

    /// A record whose producer has given it no timestamp.
    public ShownRecord(
            LogRecord record, Optional<Bytes> key, List<Map.Entry<String, Bytes>> headers) {
        this(record, key, headers, OptionalLong.empty());
    }

    /// This record with `text` in place of a null key, value or header value.
    ShownRecord withNullAs(Bytes text) {
        return new ShownRecord(
                record.value().isNull()
                        ? new LogRecord(record.offset(), record.appendedAt(), text)
                        : record,
                key.or(() -> Optional.of(text)),
                headers.stream()
                        .map(one -> one.getValue().isNull() ? Map.entry(one.getKey(), text) : one)
                        .toList(),
                timestampMillis);
    }

    /// `record`, without a key and headers.
    public static ShownRecord of(LogRecord record) {
        return new ShownRecord(record, Optional.empty(), List.of());
    }
}
