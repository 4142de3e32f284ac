package proglog.consensus.jraft.log;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.consensus.jraft.log.RetainedLogs.appendEach;
import static proglog.consensus.jraft.log.RetainedLogs.sealSegment;
import static proglog.storage.SegmentedLogConfig.FOREVER;

import java.nio.file.Path;
import java.util.List;
import java.util.function.LongFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.CorruptLogException;
import proglog.OffsetRange;
import proglog.storage.SegmentInfo;

/// The fewest entries stay that still have as many bytes as the limit says.
final class SizeLimitTest {

    private final SizeLimit limit = new SizeLimit();
    private final RaftLog log;

    SizeLimitTest(@TempDir Path directory) {
        this.log = RetainedLogs.open(directory);
    }

    @AfterEach
    void close() {
        log.close();
    }

    @Test
    void countsASegmentWithoutTheFramingOfItsEntries() {
        Logs.append(log, 1, 5);
        var segment = new SegmentInfo(new OffsetRange(3, 6), 10_000);

        assertThat(log.retention().counted(segment, log::header))
                .isEqualTo(10_000 - 3 * SizeLimit.FRAMING_BYTES);
    }

    @Test
    void assumesOneRecordAnEntryInACorruptSegment() {
        LongFunction<EntryHeader> corrupt =
                index -> {
                    throw new CorruptLogException("entry " + index);
                };
        var segment = new SegmentInfo(new OffsetRange(3, 7), 10_000);

        assertThat(SizeLimit.records(segment, corrupt)).isEqualTo(4);
    }

    @Test
    void aSegmentGoesWhenTheNewerRecordsFillTheLimit() {
        sealSegment(log, 1, 60);
        appendEach(log, 1, 1_000);

        assertThat(endOfExcess(countedFrom(2))).isEqualTo(2);
        assertThat(endOfExcess(countedFrom(2) + 1)).isZero();
    }

    @Test
    void aSegmentWithoutRecordsGoesWhenTheNewerFilesFillTheLimit() {
        log.append(List.of(Logs.noOp(1, 1)));
        log.files().roll();
        Logs.append(log, 1, 1);
        long newer = log.segments().getLast().bytes();

        assertThat(endOfExcess(newer)).isEqualTo(2);
        assertThat(endOfExcess(newer + 1)).isZero();
    }

    @Test
    void keepsTheShortestTailOfAnOversizeSegmentThatFillsTheLimit() {
        appendEach(log, 1, 1_100_000);
        sealSegment(log, 2, 1_000);

        assertThat(endOfExcess(countedFrom(3))).isEqualTo(3);
        assertThat(endOfExcess(countedFrom(3) + 1)).isEqualTo(2);
        assertThat(endOfExcess(countedFrom(2) + 1)).isEqualTo(1);
    }

    @Test
    void countsAllBytesOfAnOversizeSegmentWithoutRecords() {
        log.files().resizeSegments(2_000_000);
        log.append(List.of(Logs.data(1, 1, 0, 0, 1_100_000)));
        log.append(List.of(Logs.data(2, 1, 0, 0, 1_000)));
        log.append(List.of(Logs.data(3, 1, 0, 0, 1_000)));
        log.files().roll();

        assertThat(endOfExcess(1_500)).isEqualTo(2);
    }

    private long countedFrom(long index) {
        return limit.counted(log.files().tail(index), log::header);
    }

    private long endOfExcess(long retainBytes) {
        var settings = new RaftLogSettings(2_000, retainBytes, FOREVER);
        return limit.endOfExcess(log.files(), log.segments(), log::header, settings);
    }
}
