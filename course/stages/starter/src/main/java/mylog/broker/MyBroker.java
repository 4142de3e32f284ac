package mylog.broker;

import proglog.course.broker.Broker;
import proglog.course.broker.BrokerClient;
import proglog.course.broker.Catalogue;
import proglog.course.broker.Layout;
import proglog.course.broker.Machine;
import proglog.course.broker.Network;

/// Creates the state machines and the clients of your broker. The lesson is
/// `broker/lesson/README.md`.
public final class MyBroker implements Broker {

    @Override
    public BrokerClient client(Network network) {
        return new MyClient(network);
    }

    @Override
    public Machine partition() {
        throw new UnsupportedOperationException("stage partitions");
    }

    @Override
    public Catalogue catalogue(Layout first) {
        throw new UnsupportedOperationException("stage catalogue");
    }

    @Override
    public Machine coordinator() {
        throw new UnsupportedOperationException("stage positions");
    }

    @Override
    public void teller(BrokerClient client, Network network, String name) {
        throw new UnsupportedOperationException("stage exactly-once");
    }
}
