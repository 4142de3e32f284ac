package mylog.broker;

import java.util.List;
import java.util.function.Consumer;
import proglog.course.broker.Assignment;
import proglog.course.broker.BrokerClient;
import proglog.course.broker.Delivery;
import proglog.course.broker.Item;
import proglog.course.broker.Network;
import proglog.course.broker.Page;
import proglog.course.broker.Producer;

/// The client that a program uses to call your broker. Define its requests as Java records.
final class MyClient implements BrokerClient {

    MyClient(Network network) {
        throw new UnsupportedOperationException("stage partitions");
    }

    @Override
    public void send(String topic, String key, String value) {
        throw new UnsupportedOperationException("stage partitions");
    }

    @Override
    public Page read(String partition, long offset) {
        throw new UnsupportedOperationException("stage partitions");
    }

    @Override
    public void create(String topic, int count) {
        throw new UnsupportedOperationException("stage catalogue");
    }

    @Override
    public void move(String partition, List<String> nodes) {
        throw new UnsupportedOperationException("stage catalogue");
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
