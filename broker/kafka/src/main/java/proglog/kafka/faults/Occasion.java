package proglog.kafka.faults;

import java.util.List;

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

    /// @param what happens then, in words
    record Option(DrawnFault kind, FaultRule.Effect effect, String what) {}
}
