package mylog.broker;

import proglog.course.broker.Broker;
import proglog.course.broker.PositionChecks;

/// Stage positions.
class Stage11cTest extends PositionChecks {

    @Override
    protected Broker broker() {
        return new MyBroker();
    }
}
