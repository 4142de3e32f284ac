package mylog.broker;

import java.util.HashMap;
import java.util.Map;
import proglog.course.broker.Machine;

/// The machine that keeps the groups. Not thread-safe.
final class Coordinator implements Machine {

    sealed interface Request {}

    record Position(String group, String partition) implements Request {}

    record Store(String group, String partition, long offset) implements Request {}

    private final Map<String, Group> groups = new HashMap<>();

    @Override
    public Object apply(Object request, long now) {
        return switch ((Request) request) {
            case Position asked -> group(asked.group()).position(asked.partition());
            case Store store -> group(store.group()).advance(store.partition(), store.offset());
        };
    }

    private Group group(String name) {
        return groups.computeIfAbsent(name, _ -> new Group());
    }
}
