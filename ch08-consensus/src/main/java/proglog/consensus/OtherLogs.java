package proglog.consensus;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import proglog.CommitLog;

/// The logs of the present voters of `group`, except that of `self`. Thread-safe.
record OtherLogs(Consensus<?> group, ClusterNode self, Function<ClusterNode, CommitLog> logs)
        implements Supplier<List<CommitLog>> {

    @Override
    public List<CommitLog> get() {
        return group.nodes().stream()
                .filter(node -> !node.name().equals(self.name()))
                .map(logs)
                .toList();
    }

    /// The same, but none while `condition` holds.
    Supplier<List<CommitLog>> unless(BooleanSupplier condition) {
        return () -> condition.getAsBoolean() ? List.of() : get();
    }
}
