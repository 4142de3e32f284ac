package proglog.kafka.network;

import java.util.concurrent.Executor;

/// Work of a handler that a [Connection] finishes as soon as it is due, ahead of the steps that
/// wait for their turn. Only the connection's thread calls these methods, and none of them blocks.
public interface EarlySteps {

    EarlySteps NONE =
            new EarlySteps() {
                @Override
                public boolean isDue() {
                    return false;
                }

                @Override
                public void finishDue(Executor guard) {}

                @Override
                public void idle() {}
            };

    /// Whether to call [#finishDue]. Code that makes this true must call [Connection#wake].
    boolean isDue();

    /// Finishes some of the work that is due.
    ///
    /// @param guard runs one step at once, and closes the connection if that step fails
    void finishDue(Executor guard);

    /// The connection has no step left.
    void idle();
}
