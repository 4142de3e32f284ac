package proglog.torture;

import java.io.IOException;
import java.time.Duration;

/// A fault to inject. Immutable.
///
/// @param number counted from 1
/// @param kind the kind of fault
/// @param aim its node, if it hits one
/// @param chance random seed for the remaining choices, such as the follower
/// @param delay how long after the first fault of its episode it begins
/// @param hold how long it lasts
record Fault(int number, FaultKind kind, Aim aim, long chance, Duration delay, Duration hold) {

    /// How the node is chosen, when the fault begins.
    enum Aim {
        /// The leader.
        LEADER,
        /// A follower, if possible one that no other fault has hit.
        FOLLOWER,
        /// The node of the fault before.
        SAME
    }

    /// A step of a fault, which may fail like the system calls behind it.
    interface Step {

        void run() throws IOException, InterruptedException;
    }

    /// Runs `inject`, waits as long as the fault lasts, and runs `revert` in any case.
    void hold(Step inject, Step revert) throws IOException, InterruptedException {
        try {
            inject.run();
            Thread.sleep(hold);
        } finally {
            revert.run();
        }
    }

    @Override
    public String toString() {
        return "%s %s (%s ms)".formatted(number, kind.words(), hold.toMillis());
    }
}
