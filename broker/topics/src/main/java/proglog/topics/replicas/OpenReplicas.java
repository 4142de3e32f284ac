package proglog.topics.replicas;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import proglog.background.BackgroundFailures;

/// The replicas that are open on this node, by their ids. Thread-safe.
final class OpenReplicas {

    private final Map<Long, Replica> byId = new ConcurrentHashMap<>();
    private volatile boolean isClosed; // only ever becomes true

    Optional<Replica> find(long id) {
        return Optional.ofNullable(byId.get(id));
    }

    List<Replica> all() {
        return List.copyOf(byId.values());
    }

    /// Adds `replica`, or closes it if it was opened too late.
    void add(Replica replica) {
        byId.put(replica.id(), replica);
        if (isClosed) {
            close(replica.id());
        }
    }

    void close(long id) {
        Optional.ofNullable(byId.remove(id)).ifPresent(Replica::close);
    }

    /// Closes the replicas one after the other. Several threads may share that work.
    void close() {
        isClosed = true;
        byId.keySet().forEach(id -> BackgroundFailures.attempt("log-close", () -> close(id)));
    }

    boolean isClosed() {
        return isClosed;
    }
}
