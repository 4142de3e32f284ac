package mylog.broker;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import proglog.course.broker.Item;
import proglog.course.broker.Layout;
import proglog.course.broker.Outcome;
import proglog.course.broker.Producer;

/// Runs one transaction after the other. For one program only.
final class MyProducer implements Producer {

    private final Router router;
    private final Set<String> enlisted = new HashSet<>();
    private Transactions.Id id;

    MyProducer(Router router, Transactions.Id first) {
        this.router = router;
        this.id = first;
    }

    @Override
    public void send(String topic, String key, String value) {
        String partition = router.partitionOf(topic, key);
        if (enlisted.contains(partition) || enlist(partition)) {
            enlisted.add(partition);
            Item item = new Item(key, value);
            router.call(partition, new Partition.Append(router.stamp(), item, Optional.of(id)));
        }
    }

    private boolean enlist(String partition) {
        return (Boolean) router.call(Layout.COORDINATOR, new Coordinator.Enlist(id, partition));
    }

    @Override
    public Outcome commit() {
        return end(new Coordinator.End(id));
    }

    @Override
    public void abort() {
        end(new Coordinator.Abort(id));
    }

    private Outcome end(Coordinator.Request request) {
        Outcome outcome = (Outcome) router.call(Layout.COORDINATOR, request);
        id = id.next();
        enlisted.clear();
        return outcome;
    }
}
