package proglog.kafka.protocol;

import java.util.Optional;
import org.apache.kafka.common.Uuid;

/// A topic as Produce or Fetch names it. Immutable.
///
/// @param name empty in a request by id, until [TopicIds#resolve] has found it
/// @param id empty in a request by name
public record RequestedTopic(String name, Optional<Uuid> id) {

    private static final short IDS_FROM = 13; // in both requests

    /// The topic with these fields, of which the request's `version` has only one.
    public static RequestedTopic of(String name, Uuid id, short version) {
        return of(name, id, hasIds(version));
    }

    /// The topic with these fields, of which only one counts.
    public static RequestedTopic of(String name, Uuid id, boolean isById) {
        return new RequestedTopic(name, isById ? Optional.of(id) : Optional.empty());
    }

    public static boolean hasIds(short version) {
        return version >= IDS_FROM;
    }

    @Override
    public String toString() {
        return id.map(Uuid::toString).orElse(name);
    }
}
