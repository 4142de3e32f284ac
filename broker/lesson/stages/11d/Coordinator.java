package mylog.broker;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import proglog.course.broker.Assignment;
import proglog.course.broker.Machine;

/// The machine that keeps the groups. Not thread-safe.
final class Coordinator implements Machine {

    sealed interface Request {}

    record Position(String group, String partition) implements Request {}

    record Store(String group, String partition, long offset) implements Request {}

    record Heartbeat(String group, String member, List<String> partitions) implements Request {}

    record Commit(String group, long generation, String partition, long offset) implements Request {

        static Commit of(Assignment assignment, String partition, long offset) {
            return new Commit(assignment.group(), assignment.generation(), partition, offset);
        }
    }

    private final Map<String, Group> groups = new HashMap<>();

    @Override
    public Object apply(Object request, long now) {
        return switch ((Request) request) {
            case Position asked -> group(asked.group()).position(asked.partition());
            case Store store -> group(store.group()).advance(store.partition(), store.offset());
            case Heartbeat beat -> group(beat.group()).heartbeat(beat, now);
            case Commit commit -> commit(commit);
        };
    }

    private Group group(String name) {
        return groups.computeIfAbsent(name, _ -> new Group());
    }

    private boolean commit(Commit commit) {
        if (!isCurrent(commit)) {
            return false;
        }
        group(commit.group()).advance(commit.partition(), commit.offset());
        return true;
    }

    private boolean isCurrent(Commit commit) {
        return commit.generation() == group(commit.group()).generation();
    }
}
