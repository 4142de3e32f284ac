package mylog.broker;

import proglog.course.broker.Broker;
import proglog.course.broker.BrokerClient;
import proglog.course.broker.Catalogue;
import proglog.course.broker.Layout;
import proglog.course.broker.Machine;
import proglog.course.broker.Network;

/// Makes the machines and clients of the broker. Holds no state.
public final class MyBroker implements Broker {

    @Override
    public BrokerClient client(Network network) {
        return new MyClient(network);
    }

    @Override
    public Machine partition() {
        return new Partition();
    }

    @Override
    public Catalogue catalogue(Layout first) {
        return new MyCatalogue(first);
    }

    @Override
    public Machine coordinator() {
        return new Coordinator();
    }

    @Override
    public void teller(BrokerClient client, Network network, String name) {
        throw new UnsupportedOperationException("stage exactly-once");
    }
}
