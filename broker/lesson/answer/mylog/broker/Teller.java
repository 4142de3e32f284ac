package mylog.broker;

import proglog.course.broker.Assignment;
import proglog.course.broker.BrokerClient;
import proglog.course.broker.Item;
import proglog.course.broker.Network;
import proglog.course.broker.Outcome;
import proglog.course.broker.Page;
import proglog.course.broker.Producer;

/// Books transfers into the ledger, a page in each transaction. It remembers nothing from one round
/// to the next, so an abort needs no repair. For one program only.
record Teller(BrokerClient client, Producer producer, Network network) {

    private static final String GROUP = "tellers";
    private static final int IDLE_TICKS = 10;

    /// Returns when a successor has fenced the producer.
    void work() {
        Outcome last = Outcome.COMMITTED;
        while (last != Outcome.FENCED) {
            last = round(client.heartbeat(GROUP, "transfers"));
        }
    }

    // The heartbeat comes before the position: while its generation lasts, nobody else moves that.
    private Outcome round(Assignment own) {
        boolean isIdle = true;
        for (String partition : own.partitions()) {
            long position = client.position(GROUP, partition);
            Page page = client.read(partition, position);
            if (page.next() > position) {
                isIdle = false;
                page.items().forEach(this::book);
                producer.advance(own, partition, page.next());
                Outcome outcome = producer.commit();
                if (outcome != Outcome.COMMITTED) {
                    return outcome;
                }
            }
        }
        if (isIdle) {
            network.sleep(IDLE_TICKS);
        }
        return Outcome.COMMITTED;
    }

    private void book(Item transfer) {
        String[] words = transfer.value().split(" ", -1);
        producer.send("ledger", words[0], "-" + words[2]);
        producer.send("ledger", words[1], words[2]);
    }
}
