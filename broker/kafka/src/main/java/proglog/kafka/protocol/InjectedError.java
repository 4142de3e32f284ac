package proglog.kafka.protocol;

import java.util.Optional;
import java.util.OptionalInt;
import org.apache.kafka.common.protocol.Errors;

/// An error that a fault of `proglog dev` has chosen for one request. The request's handler meets
/// it through its [Caller], and treats it like an error of the node's own. Immutable.
///
/// @param name of the topic or the group at `place`; empty for all
/// @param partition empty for all
/// @param reason the error's message
public record InjectedError(
        Errors error, Place place, Optional<String> name, OptionalInt partition, String reason) {

    /// Stands for the partition where a handler resolves none.
    public static final int NO_PARTITION = -1;

    /// Where a handler meets an error.
    public enum Place {
        /// Before it has resolved anything.
        REQUEST,
        /// Where it resolves a topic, or one of its partitions.
        TOPIC,
        GROUP,
        /// Where it resolves a transactional id.
        TRANSACTION,
        /// Where a fetch continues its session.
        SESSION,
        /// Where it looks up a partition's leader, for a response that names it.
        LEADER,
        /// When a partition has stored a batch.
        APPEND
    }

    /// Whether the error is for the name `resolved` `at` that place, and for that partition.
    public boolean isAt(Place at, String resolved, int index) {
        return at == place
                && name.map(resolved::equals).orElse(true)
                && partition.orElse(index) == index;
    }

    void meet(Place at, String resolved, int index) {
        if (isAt(at, resolved, index)) {
            throw error.exception(reason);
        }
    }
}
