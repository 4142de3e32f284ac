package proglog.grpc;

import java.nio.file.Path;
import java.time.InstantSource;
import org.junit.jupiter.api.AfterEach;
import proglog.CommitLog;
import proglog.CommitLogContract;
import proglog.InMemoryLog;

/// [RemoteLog#append]. A remote log, called over a real socket, keeps the contract of every log.
final class RemoteLogTest implements CommitLogContract {

    private final Loopback loopback = new Loopback();

    @Override
    public CommitLog open(Path directory, InstantSource clock) {
        return loopback.remote(new InMemoryLog(clock));
    }

    @AfterEach
    void stop() {
        loopback.close();
    }
}
