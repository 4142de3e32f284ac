package proglog.topics;

import java.time.Duration;
import java.time.InstantSource;

/// Lets tests of Kafka's port evict producers without waiting for them to be idle.
public final class LaterRoom {

    private LaterRoom() {}

    /// A room of `maxBytes` to which all batches seem two hours older than they are.
    public static ReplicaRoom of(Topics topics, long maxBytes) {
        return topics.replicas()
                .room(maxBytes)
                .evictingBy(InstantSource.offset(InstantSource.system(), Duration.ofHours(2)));
    }
}
