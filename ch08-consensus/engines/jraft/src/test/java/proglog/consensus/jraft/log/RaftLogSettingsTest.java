package proglog.consensus.jraft.log;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.storage.SegmentedLogConfig.FOREVER;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import proglog.consensus.ClusterNode;
import proglog.consensus.ConsensusConfig;

/// The sizes that follow from the size of a log and from its limit.
final class RaftLogSettingsTest {

    private static final long MIB = 1024 * 1024;
    private static final RaftLogSettings LIMITED = new RaftLogSettings(10 * MIB, 80 * MIB, FOREVER);

    @Test
    void aSegmentIsAnEighthOfTheLimit() {
        ConsensusConfig config =
                ConsensusConfig.of(new ClusterNode("a", "a:0", "a:0"), Path.of("unused"))
                        .withFiles(100 * MIB, 100 * MIB)
                        .withRetention(80 * MIB, FOREVER);

        assertThat(RaftLogSettings.of(config)).isEqualTo(LIMITED);
    }

    @Test
    void deletesOnlyWithALimitOnSizeOrAge() {
        assertThat(new RaftLogSettings(MIB, Long.MAX_VALUE, FOREVER).forgets()).isFalse();
        assertThat(new RaftLogSettings(MIB, Long.MAX_VALUE, Duration.ofDays(1)).forgets()).isTrue();
        assertThat(LIMITED.forgets()).isTrue();
    }

    @Test
    void segmentsGrowWithTheLog() {
        assertThat(LIMITED.segmentBytes(0)).isEqualTo(MIB);
        assertThat(LIMITED.segmentBytes(24 * MIB)).isEqualTo(3 * MIB);
        assertThat(LIMITED.segmentBytes(800 * MIB)).isEqualTo(10 * MIB);
    }

    @Test
    void batchesGrowWithTheLog() {
        assertThat(LIMITED.batchBytes(0)).isEqualTo(MIB);
        assertThat(LIMITED.batchBytes(24 * MIB)).isEqualTo(3 * MIB);
        assertThat(LIMITED.batchBytes(800 * MIB)).isEqualTo(10 * MIB);
    }

    @Test
    void snapshotsAreAtMostAQuarterOfTheLimitApart() {
        assertThat(LIMITED.snapshotBytes(100 * MIB)).isEqualTo(20 * MIB);
        assertThat(LIMITED.snapshotBytes(MIB)).isEqualTo(MIB);
    }

    @Test
    void aSegmentMayExceedTheLimitByAMebibyte() {
        assertThat(LIMITED.isOversize(81 * MIB)).isFalse();
        assertThat(LIMITED.isOversize(81 * MIB + 1)).isTrue();
    }
}
