package mylog.broker;

import proglog.course.broker.Assignment;
import proglog.course.broker.Broker;
import proglog.course.broker.BrokerClient;
import proglog.course.broker.Catalogue;
import proglog.course.broker.Item;
import proglog.course.broker.Layout;
import proglog.course.broker.Machine;
import proglog.course.broker.Network;
import proglog.course.broker.Outcome;
import proglog.course.broker.Page;
import proglog.course.broker.Producer;

/// Another design: every request has a number, and one filter before each machine stops all copies.
/// Markers take offsets, a rebalance moves few partitions, the coordinator numbers transactions and
/// holds their positions, `lead` reads no field, and a teller's round is one transaction.
public final class MyBroker implements Broker {

    @Override
    public BrokerClient client(Network network) {
        return new MyClient(network);
    }

    @Override
    public Machine partition() {
        return new Shard();
    }

    @Override
    public Catalogue catalogue(Layout first) {
        return new Directory(first);
    }

    @Override
    public Machine coordinator() {
        return new Office();
    }

    @Override
    public void teller(BrokerClient client, Network network, String name) {
        Producer producer = client.producer(name);
        while (true) {
            Assignment own = client.heartbeat("tellers", "transfers");
            boolean hasWork = false;
            for (String partition : own.partitions()) {
                long from = client.position("tellers", partition);
                Page page = client.read(partition, from);
                if (page.next() != from) {
                    hasWork = true;
                    producer.advance(own, partition, page.next());
                }
                for (Item item : page.items()) {
                    String[] words = item.value().split(" ");
                    producer.send("ledger", words[1], words[2]);
                    producer.send("ledger", words[0], "-" + words[2]);
                }
            }
            if (!hasWork) {
                network.sleep(20);
            } else if (producer.commit() == Outcome.FENCED) {
                return;
            }
        }
    }
}
