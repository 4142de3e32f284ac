package proglog.consensus.jraft.log;

import java.util.Optional;
import java.util.function.LongFunction;

/// Says why so many bytes of entries may not be written now. Each function is called right before
/// the write, and may make room for it.
///
/// @param withRecords for entries of which one has records
/// @param withoutRecords for the others
public record Quota(
        LongFunction<Optional<String>> withRecords, LongFunction<Optional<String>> withoutRecords) {

    /// Allows every write.
    public static final Quota NONE = new Quota(_ -> Optional.empty(), _ -> Optional.empty());
}
