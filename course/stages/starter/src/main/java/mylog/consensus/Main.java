package mylog.consensus;

import java.io.IOException;
import mylog.storage.FileLog;
import proglog.course.consensus.Demo;

/// `./learn run 8` shows the last stage that is written; `./learn run 8 help` lists the rest.
public final class Main {

    private static final int SEGMENT_BYTES = 1 << 20;

    public static void main(String[] args) throws IOException {
        Demo.Storage files = folder -> FileLog.open(folder, SEGMENT_BYTES);
        new Demo(files, LogMachine::new, LogMachine::command, ReplicatedLog::new).run(args);
    }
}
