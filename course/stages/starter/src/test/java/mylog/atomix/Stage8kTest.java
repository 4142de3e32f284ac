package mylog.atomix;

import proglog.course.consensus.AtomixServiceChecks;

/// Stage atomix-service: make your state machine a service of Atomix.
final class Stage8kTest extends AtomixServiceChecks {
    Stage8kTest() {
        super(MachineService::new, AtomixClient::connect);
    }
}
