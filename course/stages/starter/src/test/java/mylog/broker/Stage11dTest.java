package mylog.broker;

import proglog.course.broker.Broker;
import proglog.course.broker.GroupChecks;

/// Stage groups.
class Stage11dTest extends GroupChecks {

    @Override
    protected Broker broker() {
        return new MyBroker();
    }
}
