package mylog.broker;

import proglog.course.broker.Broker;
import proglog.course.broker.CatalogueChecks;

/// Stage catalogue.
class Stage11bTest extends CatalogueChecks {

    @Override
    protected Broker broker() {
        return new MyBroker();
    }
}
