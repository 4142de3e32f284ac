package proglog.course.broker;

/// Makes the parts of a broker that a reader designs. It has no state, since the simulator uses one
/// for all nodes and programs. The lesson is `broker/lesson/README.md`.
public interface Broker {

    /// A page has at most this many records.
    int PAGE_ITEMS = 5;

    /// A member stays in its group for this long after a heartbeat.
    int SESSION_TICKS = 100;

    /// A transaction may be open for this long.
    int TRANSACTION_TICKS = 200;

    /// A new machine for one replica of a partition.
    Machine partition();

    /// A new machine for one replica of [Layout#CATALOGUE].
    Catalogue catalogue(Layout first);

    /// A new machine for one replica of [Layout#COORDINATOR].
    Machine coordinator();

    /// The one client of the program that has `network`.
    BrokerClient client(Network network);

    /// Books the topic `transfers` into the topic `ledger`, until its producer is fenced.
    ///
    /// @param client passes each call on to the result of [#client], and notes it for the story
    /// @param name the name of its producer
    void teller(BrokerClient client, Network network, String name);
}
