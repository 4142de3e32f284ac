package proglog.torture;

import java.util.List;
import java.util.Map;

/// Everything that the checker examines. Immutable.
///
/// @param appends all appends
/// @param reads all linearizable reads
/// @param log the final log of one node
/// @param lengths number of records in the final log of each node
/// @param differences inconsistencies between readers
/// @param seen one past the highest offset that any reader saw
record Evidence(
        List<Operation.Append> appends,
        List<Operation.Read> reads,
        FinalLog log,
        Map<String, Long> lengths,
        List<String> differences,
        long seen) {

    Evidence {
        appends = List.copyOf(appends);
        reads = List.copyOf(reads);
        lengths = Map.copyOf(lengths);
        differences = List.copyOf(differences);
    }
}
