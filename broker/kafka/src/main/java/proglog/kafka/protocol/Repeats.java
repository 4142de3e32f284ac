package proglog.kafka.protocol;

import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;

/// What a request names more than once. As in Kafka, every such entry is rejected, because the
/// entries may contradict each other and a client expects one result for them. Immutable.
public final class Repeats<T> {

    private final Set<T> repeated = new HashSet<>();
    private final String kind;

    /// @param kind what the `named` things are called in a message
    public Repeats(String kind, Stream<T> named) {
        this.kind = kind;
        Set<T> seen = new HashSet<>();
        named.filter(one -> !seen.add(one)).forEach(repeated::add);
    }

    public void requireOnce(T named) {
        if (repeated.contains(named)) {
            requireNone();
        }
    }

    public void requireNone() {
        if (!repeated.isEmpty()) {
            throw Errors.INVALID_REQUEST.exception("the request names a %s twice".formatted(kind));
        }
    }
}
