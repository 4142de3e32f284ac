package proglog.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static proglog.consensus.Commands.batch;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Bytes;
import proglog.Deadline;
import proglog.OffsetRange;
import proglog.storage.SegmentedLog;

/// A log on an engine that neither lends its log nor keeps the order of proposals.
final class CopyingLogTest implements Engine {

    private static final ClusterNode A = ScriptedConsensus.SELF;

    @TempDir private Path folder;
    private boolean starts;

    @Override
    public <R> Consensus<R> start(StateMachine<R> machine) throws IOException {
        if (!starts) {
            throw new IOException("the engine does not start");
        }
        ScriptedConsensus<R> consensus = new ScriptedConsensus<>(A, machine, false);
        consensus.lead(1);
        consensus.commitAtOnce();
        return consensus;
    }

    @Override
    public boolean keepsOrder() {
        return false;
    }

    @Override
    public boolean lendsLog() {
        return false;
    }

    @Test
    void releasesItsFilesWhenItFailsToStartAndWhenItCloses() throws IOException {
        TestCertificates certificates = TestCertificates.make(folder.resolve("certs"));
        ReplicatedLogConfig config = ReplicatedLogConfig.of(A, folder);
        try (PeerNetwork network = certificates.network("ours")) {
            assertThatThrownBy(() -> ReplicatedLog.join(this, network, config))
                    .hasMessage("the engine does not start");
        }

        starts = true;
        try (PeerNetwork network = certificates.network("ours");
                ReplicatedLog log = ReplicatedLog.join(this, network, config)) {
            assertThat(log.appender().begin(batch("a", "b"), Deadline.never()).await())
                    .isEqualTo(new OffsetRange(0, 2));
            assertThat(log.forClients(log).read(1).value()).isEqualTo(Bytes.utf8("b"));
        }

        try (SegmentedLog copy = SegmentedLog.open(config.copies(), copies())) {
            assertThat(copy.offsets()).isEqualTo(new OffsetRange(0, 2));
        }
    }
}
