package proglog.console;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import proglog.logs.v1.LogInfo;

/// A transaction that has held `partitions` back for as long as the alert `ProglogTransactionOpen`
/// needs to become pending.
///
/// @param id the transactional id; empty if the viewer may not see it
/// @param since in milliseconds since 1970
record OldTransaction(String id, long since, List<String> partitions) {

    private static final Duration AGE = Duration.ofMinutes(5);

    /// Each one once, the oldest first. All its partitions know the same time of its beginning.
    static List<OldTransaction> in(Collection<List<LogInfo>> topics, long nowMillis) {
        Map<List<?>, OldTransaction> found = new HashMap<>();
        for (LogInfo partition : topics.stream().flatMap(List::stream).toList()) {
            String id = partition.getTransactionalId();
            long since = partition.getTransactionBeginMillis();
            if (partition.hasLastStableOffset() && nowMillis - since > AGE.toMillis()) {
                found.computeIfAbsent(
                                List.of(id, since),
                                _ -> new OldTransaction(id, since, new ArrayList<>()))
                        .partitions()
                        .add(partition.getName());
            }
        }
        return found.values().stream()
                .sorted(Comparator.comparingLong(OldTransaction::since))
                .toList();
    }
}
