package mylog.consensus;

import java.util.List;
import proglog.Bytes;
import proglog.consensus.StateMachine;
import proglog.course.Log;
import proglog.course.consensus.MachineChecks;

/// Stage state-machine.
class Stage8hTest extends MachineChecks {

    @Override
    protected StateMachine<Long> machine(Log log) {
        return new LogMachine(log);
    }

    @Override
    protected Bytes command(List<byte[]> values) {
        return LogMachine.command(values);
    }
}
