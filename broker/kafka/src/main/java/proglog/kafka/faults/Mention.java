package proglog.kafka.faults;

import java.util.Collection;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import proglog.kafka.protocol.InjectedError;
import proglog.kafka.protocol.InjectedError.Place;

/// A topic, a partition, a group, a transactional id or a session that a request names. Immutable.
record Mention(Place place, String name, int partition) {

    /// None if `name` is null.
    static Stream<Mention> of(Place place, @Nullable String name) {
        return Stream.ofNullable(name)
                .map(one -> new Mention(place, one, InjectedError.NO_PARTITION));
    }

    static <T> Stream<Mention> of(String topic, Collection<T> partitions, ToIntFunction<T> index) {
        return partitions.stream()
                .map(one -> new Mention(Place.TOPIC, topic, index.applyAsInt(one)));
    }

    static Stream<Mention> of(String topic, Collection<Integer> partitions) {
        return of(topic, partitions, Integer::intValue);
    }

    boolean is(Place other, String otherName) {
        return place == other && name.equals(otherName);
    }
}
