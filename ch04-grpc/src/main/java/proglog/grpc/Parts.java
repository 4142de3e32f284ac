package proglog.grpc;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/// Closes the parts of a program in the reverse order of their start, also when a later part fails
/// to start. Not thread-safe.
public final class Parts implements AutoCloseable {

    private final Deque<Runnable> closing = new ArrayDeque<>();

    /// Adds `part`, which has just been started, and returns it; `close` is how to close it.
    public <T> T add(T part, Consumer<T> close) {
        closing.push(() -> close.accept(part));
        return part;
    }

    /// Closes every part, even when closing one of them fails. Closing again does nothing.
    @Override
    public void close() {
        Runnable next = closing.poll();
        if (next != null) {
            try {
                next.run();
            } finally {
                close();
            }
        }
    }
}
