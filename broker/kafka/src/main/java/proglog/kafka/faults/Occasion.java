package proglog.kafka.faults;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// A step of an application's work, at which a drawn fault may strike. Immutable.
///
/// @param subject the topic, the group or the transactional id whose steps are counted together
/// @param options what can happen to the step; the first is what finds most mistakes
record Occasion(Step step, String subject, List<Option> options) {

    enum Step {
        WRITE,
        FETCH,
        COMMIT,
        HEARTBEAT,
        TRANSACTION;

        /// Whether the first such step is always struck. A short test has only one.
        boolean isStruckAtOnce() {
            return this != FETCH && this != HEARTBEAT;
        }
    }

    /// @param strike what happens then, in words
    /// @param rejected the commit that the fault rejects
    record Option(
            DrawnFault kind, FaultRule.Effect effect, Strike strike, Optional<Progress> rejected) {

        /// @param meaning empty if the application notices nothing
        Option(DrawnFault kind, FaultRule.Effect effect, String what, String meaning) {
            this(kind, effect, new Strike(kind.word() + ": " + what, meaning), Optional.empty());
        }

        Option rejecting(Progress commit) {
            return new Option(kind, effect, strike, Optional.of(commit));
        }
    }

    /// An offset that `group` is to commit.
    ///
    /// @param isCommitted whether the group has committed it, or a later one
    record Progress(String group, BooleanSupplier isCommitted) {}
}
