package proglog.kafkatest;

import java.util.OptionalInt;

/// A fault rule of a [TestBroker]. It ends when its broker is killed. Thread-safe.
public final class Fault {

    private final NodeRun node;
    private final String path;
    private OptionalInt finalHits = OptionalInt.empty(); // guarded by this

    Fault(NodeRun node, int id) {
        this.node = node;
        this.path = "/faults/" + id;
    }

    /// How many requests the rule has chosen. Once it is removed, this is the final count.
    public synchronized int hits() {
        return finalHits.orElseGet(() -> hits("GET"));
    }

    /// Removes the rule, and ends its delays. Does nothing if the rule has ended.
    public synchronized void remove() {
        if (finalHits.isEmpty() && node.isAlive()) {
            finalHits = OptionalInt.of(hits("DELETE"));
        }
    }

    private int hits(String method) {
        if (!node.isAlive() && !node.hasCrashed()) {
            throw new IllegalStateException(
                    "the rule has ended with the node; call hits() before kill(), restart() or"
                            + " close()");
        }
        return Json.number(node.call(method, path, ""), "hits");
    }
}
