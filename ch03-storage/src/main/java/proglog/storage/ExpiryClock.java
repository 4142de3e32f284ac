package proglog.storage;

import java.time.Instant;
import java.time.InstantSource;

/// The clock of all that expires by age. It must be thread-safe.
///
/// While it doubts the time, it errs in the direction that deletes late: what is stored gets the
/// latest time that it may be, and ages are measured up to the earliest. A log distrusts the jumps
/// of any other [InstantSource], but takes this one at its word.
@FunctionalInterface
public interface ExpiryClock extends InstantSource {

    /// The time to store with something that expires. After a jump of the system's clock, one call
    /// may wait a moment for other nodes.
    @Override
    Instant instant();

    /// The time that has come for sure, up to which ages are measured. It is 1970 while nothing is
    /// known. This method does not wait.
    default Instant reached() {
        return instant();
    }
}
