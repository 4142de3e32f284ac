package mylog.broker;

import proglog.course.broker.Broker;
import proglog.course.broker.FencingChecks;

/// Stage fencing.
class Stage11fTest extends FencingChecks {

    @Override
    protected Broker broker() {
        return new MyBroker();
    }
}
