package proglog.storage.cli;

import java.util.List;
import java.util.Map;
import proglog.Bytes;

/// A record that lies compressed inside a stored value, for `log dump` to show. Immutable.
///
/// @param offset its own, not that of the stored value
/// @param key may be [Bytes#NULL], as each value may
/// @param value its value
/// @param headers their names and values
public record NestedRecord(
        long offset, Bytes key, Bytes value, List<Map.Entry<String, Bytes>> headers) {}
