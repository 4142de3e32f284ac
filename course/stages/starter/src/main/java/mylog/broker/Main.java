package mylog.broker;

import java.io.IOException;
import mylog.grpc.LogService;
import mylog.storage.FileLog;
import proglog.course.broker.Runs;

/// `./learn run 11 RUN`: your broker in the simulator, or as a bank in three processes. Without a
/// word it lists the runs. An IDE can debug this class.
public final class Main {

    private static final int SEGMENT_BYTES = 1 << 20;

    public static void main(String[] args) throws IOException {
        Runs.Storage files = folder -> FileLog.open(folder, SEGMENT_BYTES);
        System.exit(new Runs(new MyBroker(), files, LogService::new, Main.class).run(args));
    }
}
