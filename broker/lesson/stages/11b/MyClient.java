package mylog.broker;

import java.util.List;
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

    MyClient(Network network) {
        this.router = new Router(network);
    }

    @Override
    public void send(String topic, String key, String value) {
        var append = new Partition.Append(router.stamp(), new Item(key, value));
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
        throw new UnsupportedOperationException("stage positions");
    }

    @Override
    public void consume(String group, String partition, Delivery delivery, Consumer<Item> handler) {
        throw new UnsupportedOperationException("stage positions");
    }

    @Override
    public Assignment heartbeat(String group, String topic) {
        throw new UnsupportedOperationException("stage groups");
    }

    @Override
    public boolean commit(Assignment assignment, String partition, long offset) {
        throw new UnsupportedOperationException("stage groups");
    }

    @Override
    public void poll(String group, String topic, Consumer<Item> handler) {
        throw new UnsupportedOperationException("stage groups");
    }

    @Override
    public Producer producer(String name) {
        throw new UnsupportedOperationException("stage transactions");
    }
}
