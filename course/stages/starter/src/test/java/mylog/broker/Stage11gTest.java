package mylog.broker;

import proglog.course.broker.Broker;
import proglog.course.broker.ExactlyOnceChecks;

/// Stage exactly-once.
class Stage11gTest extends ExactlyOnceChecks {

    @Override
    protected Broker broker() {
        return new MyBroker();
    }

    @Override
    protected Class<?> program() {
        return Main.class;
    }
}
