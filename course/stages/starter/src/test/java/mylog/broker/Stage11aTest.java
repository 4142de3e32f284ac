package mylog.broker;

import proglog.course.broker.Broker;
import proglog.course.broker.PartitionChecks;

/// Stage partitions.
class Stage11aTest extends PartitionChecks {

    @Override
    protected Broker broker() {
        return new MyBroker();
    }
}
