package mylog.broker;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import proglog.course.broker.Assignment;
import proglog.course.broker.BrokerClient;
import proglog.course.broker.Delivery;
import proglog.course.broker.Item;
import proglog.course.broker.Layout;
import proglog.course.broker.Network;
import proglog.course.broker.Page;
import proglog.course.broker.Producer;

/// One program's client. For that program only.
final class MyClient implements BrokerClient {

    private final Router router;
    private final String id;

    MyClient(Network network) {
        this.router = new Router(network);
        this.id = network.id();
    }

    @Override
    public void send(String topic, String key, String value) {
        var append = new Partition.Append(router.stamp(), new Item(key, value), Optional.empty());
        router.call(router.partitionOf(topic, key), append);
    }

    @Override
    public Page read(String partition, long offset) {
        return (Page) router.call(partition, new Partition.Read(offset));
    }

    @Override
    public void create(String topic, int count) {
        router.call(Layout.CATALOGUE, new MyCatalogue.Create(topic, count));
    }

    @Override
    public void move(String partition, List<String> nodes) {
        router.call(Layout.CATALOGUE, new MyCatalogue.Move(router.stamp(), partition, nodes));
    }

    @Override
    public long position(String group, String partition) {
        return (Long) ask(new Coordinator.Position(group, partition));
    }

    @Override
    public void consume(String group, String partition, Delivery delivery, Consumer<Item> handler) {
        long position = position(group, partition);
        Page page = read(partition, position);
        if (delivery == Delivery.AT_LEAST_ONCE) {
            page.items().forEach(handler);
        }
        if (page.next() > position) {
            ask(new Coordinator.Store(group, partition, page.next()));
        }
        if (delivery == Delivery.AT_MOST_ONCE) {
            page.items().forEach(handler);
        }
    }

    @Override
    public Assignment heartbeat(String group, String topic) {
        return (Assignment) ask(new Coordinator.Heartbeat(group, id, router.partitions(topic)));
    }

    @Override
    public boolean commit(Assignment assignment, String partition, long offset) {
        return (Boolean) ask(Coordinator.Commit.of(assignment, partition, offset));
    }

    @Override
    public void poll(String group, String topic, Consumer<Item> handler) {
        Assignment own = heartbeat(group, topic);
        for (String partition : own.partitions()) {
            long from = position(group, partition);
            Page page = read(partition, from);
            page.items().forEach(handler);
            if (page.next() > from && !commit(own, partition, page.next())) {
                return;
            }
        }
    }

    @Override
    public Producer producer(String name) {
        long epoch = (Long) ask(new Coordinator.Register(router.stamp(), name));
        return new MyProducer(router, new Transactions.Id(name, epoch, 1));
    }

    private Object ask(Coordinator.Request request) {
        return router.call(Layout.COORDINATOR, request);
    }
}
