package mylog.engines;

import mylog.consensus.LogMachine;
import proglog.course.consensus.Comparison;
import proglog.course.consensus.LinearizableChecks;

/// Stage atomix-raft: run on Atomix's Raft, and reject stale reads.
final class Stage8jTest extends LinearizableChecks {

    @Override
    protected Comparison classes() {
        return new Comparison(LogMachine::new, LinearizableLog::new);
    }
}
