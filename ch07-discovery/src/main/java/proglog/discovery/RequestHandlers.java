package proglog.discovery;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiFunction;
import proglog.Bytes;

/// The handlers of requests and messages from other nodes, by type. Thread-safe.
final class RequestHandlers {

    /// Gets the caller's address and the payload; returns the reply.
    interface Handler extends BiFunction<String, Bytes, CompletableFuture<Bytes>> {}

    private final Map<String, Handler> byType = new ConcurrentHashMap<>();

    void put(String type, Handler handler) {
        byType.put(type, handler);
    }

    void remove(String type) {
        byType.remove(type);
    }

    /// Runs the handler of `type`. Fails if there is none, or if its threads have stopped.
    CompletableFuture<Bytes> handle(String type, String from, Bytes payload) {
        Handler handler = byType.get(type);
        if (handler == null) {
            return CompletableFuture.failedFuture(
                    new IllegalArgumentException("unknown type " + type));
        }
        try {
            return handler.apply(from, payload);
        } catch (RejectedExecutionException | IllegalArgumentException failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }
}
