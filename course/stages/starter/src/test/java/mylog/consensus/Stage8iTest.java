package mylog.consensus;

import proglog.consensus.Consensus;
import proglog.consensus.StateMachine;
import proglog.course.Log;
import proglog.course.consensus.ReplicatedLogChecks;

/// Stage replicated-log.
class Stage8iTest extends ReplicatedLogChecks {

    @Override
    protected StateMachine<Long> machine(Log log) {
        return new LogMachine(log);
    }

    @Override
    protected Log replicated(Consensus<Long> raft, Log local) {
        return new ReplicatedLog(raft, local);
    }
}
