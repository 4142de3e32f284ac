package mylog.broker;

import proglog.course.broker.Broker;
import proglog.course.broker.TransactionChecks;

/// Stage transactions.
class Stage11eTest extends TransactionChecks {

    @Override
    protected Broker broker() {
        return new MyBroker();
    }
}
