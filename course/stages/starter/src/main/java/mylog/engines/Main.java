package mylog.engines;

import java.io.IOException;
import mylog.consensus.LogMachine;
import proglog.course.consensus.Comparison;

/// `./learn run atomix-raft` compares your Raft with Atomix's.
public final class Main {

    public static void main(String[] args) throws IOException {
        new Comparison(LogMachine::new, LinearizableLog::new).run();
    }
}
