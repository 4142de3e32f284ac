package proglog.consensus;

import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import proglog.CommitLog;
import proglog.CommitLogContract;

/// A replicated log is a [proglog.CommitLog], on a single node and on a follower.
@Timeout(120)
@Tag("cluster")
final class ReplicatedLogTest {

    private static TestCertificates certificates;
    private final List<LogCluster> clusters = new ArrayList<>();

    @BeforeAll
    static void certificates(@TempDir Path folder) {
        certificates = TestCertificates.make(folder);
    }

    @AfterEach
    void stop() {
        clusters.forEach(LogCluster::close);
    }

    // The contract expects no change of leader. A single founder leads at once, so the election
    // time-out can be longer than any pause of a busy machine.
    private LogCluster start(Path directory, InstantSource clock) {
        LogCluster cluster =
                LogCluster.start(
                        directory,
                        certificates,
                        TestedEngine.JRAFT,
                        clock,
                        config -> config.withElectionTimeout(Duration.ofSeconds(5)),
                        "a");
        clusters.add(cluster);
        return cluster;
    }

    @Nested
    final class AloneOnJRaft implements CommitLogContract {

        @Override
        public CommitLog open(Path directory, InstantSource clock) {
            return start(directory, clock).leader().log();
        }
    }

    @Nested
    final class FollowingOnJRaft implements CommitLogContract {

        @Override
        public CommitLog open(Path directory, InstantSource clock) {
            LogCluster cluster = start(directory, clock);
            LogNode follower = cluster.join("b");
            cluster.join("c");
            return follower.log();
        }
    }
}
