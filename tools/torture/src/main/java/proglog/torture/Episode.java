package proglog.torture;

import java.util.List;
import java.util.stream.Collectors;

/// Faults that overlap, at most two at a time. The cluster has to recover after the last one.
/// Immutable.
///
/// @param faults in the order in which they begin
/// @param before number of acknowledged appends before the first one
record Episode(List<Fault> faults, int before) {

    Episode {
        faults = List.copyOf(faults);
    }

    /// The same with at most `count` faults.
    Episode limit(int count) {
        return new Episode(faults.stream().limit(count).toList(), before);
    }

    @Override
    public String toString() {
        return faults.stream().map(Fault::toString).collect(Collectors.joining(" with "));
    }
}
