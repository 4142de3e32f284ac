package mylog.broker;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import proglog.course.broker.Assignment;
import proglog.course.broker.Layout;
import proglog.course.broker.Machine;
import proglog.course.broker.Network;

/// The machine that keeps the groups, and decides the transactions. Not thread-safe.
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

    record Enlist(Transactions.Id id, String partition) implements Request {}

    record End(Transactions.Id id) implements Request {}

    record Abort(Transactions.Id id) implements Request {}

    record Finish(Transactions.Id id) implements Request {}

    private final Map<String, Group> groups = new HashMap<>();
    private final Transactions transactions = new Transactions();

    @Override
    public Object apply(Object request, long now) {
        return switch ((Request) request) {
            case Position asked -> group(asked.group()).position(asked.partition());
            case Store store -> group(store.group()).advance(store.partition(), store.offset());
            case Heartbeat beat -> group(beat.group()).heartbeat(beat, now);
            case Commit commit -> commit(commit);
            case Enlist enlist -> transactions.enlist(enlist.id(), enlist.partition());
            case End end -> transactions.decide(end.id(), true);
            case Abort abort -> transactions.decide(abort.id(), false);
            case Finish finish -> transactions.finish(finish.id());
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

    // It remembers nothing, so the next leader can take over at any line.
    @Override
    public void lead(Network network) {
        Router router = new Router(network);
        while (true) {
            for (Transactions.Decided one : transactions.decided()) {
                for (String partition : one.partitions()) {
                    router.call(partition, new Partition.Marker(one.id(), one.commits()));
                }
                router.call(Layout.COORDINATOR, new Finish(one.id()));
            }
            network.sleep(1);
        }
    }
}
