package proglog.bench.partitions;

import java.util.Optional;
import java.util.stream.Stream;
import proglog.bench.MachineInfo;

/// The results of a run. Immutable; its components are its JSON.
///
/// @param commit of the sources
/// @param scale `quick` or `full`
/// @param machine it ran on
/// @param partitions all partitions of the full cluster
/// @param busy how many of them the load wrote to
/// @param proglog empty if the run left it out
/// @param kafka the same
record PartitionsReport(
        String commit,
        String scale,
        MachineInfo machine,
        int partitions,
        int busy,
        Optional<SystemResult> proglog,
        Optional<SystemResult> kafka) {

    Stream<SystemResult> systems() {
        return Stream.concat(proglog.stream(), kafka.stream());
    }
}
