package proglog.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.LogEntryCorruptedException;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.consensus.jraft.log.Logs;
import proglog.consensus.jraft.log.RaftLog;

/// The behaviour that JRaft expects of a log.
final class SegmentedLogStorageTest {

    private final Path directory;
    private RaftLog log;
    private SegmentedLogStorage storage;
    private ConfigurationManager configurations = new ConfigurationManager();

    SegmentedLogStorageTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @BeforeEach
    void open() {
        log = Logs.open(directory);
        storage = new SegmentedLogStorage(log);
        configurations = new ConfigurationManager();
        LogStorageOptions options = new LogStorageOptions();
        options.setConfigurationManager(configurations);
        assertThat(storage.init(options)).isTrue();
    }

    @AfterEach
    void close() {
        storage.shutdown();
        log.close();
    }

    private void reopen() {
        close();
        open();
    }

    private static LogEntry data(long index, long term) {
        LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_DATA);
        entry.setId(new LogId(index, term));
        entry.setData(ByteBuffer.wrap(Logs.command(1, (int) index, 30)));
        return entry;
    }

    private static List<LogEntry> data(long first, int count, long term) {
        List<LogEntry> entries = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            entries.add(data(first + i, term));
        }
        return entries;
    }

    private static LogEntry voters(long index, String... names) {
        LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_CONFIGURATION);
        entry.setId(new LogId(index, 1));
        entry.setPeers(peers(names));
        return entry;
    }

    private static List<PeerId> peers(String... names) {
        return List.of(names).stream().map(PeerId::parsePeer).toList();
    }

    @Test
    void aLargeLastEntryIsReadOnlyForItsDataAndNeverAsItsReplacement() {
        log.tail().shrink();
        LogEntry large = data(1, 7);
        large.setData(ByteBuffer.wrap(Logs.command(1, 1, 300_000)));
        assertThat(storage.appendEntry(large)).isTrue();
        assertThat(Objects.requireNonNull(storage.getEntry(1)).getData())
                .isEqualTo(large.getData());
        LogEntry unread = Objects.requireNonNull(storage.getEntry(1));

        assertThat(storage.truncateSuffix(0)).isTrue();
        assertThat(storage.appendEntry(data(1, 8))).isTrue();

        assertThat(unread.getId().getTerm()).isEqualTo(7);
        assertThatThrownBy(unread::getData).hasMessageContaining("deleted while it was read");
        assertThat(Objects.requireNonNull(storage.getEntry(1)).getId().getTerm()).isEqualTo(8);
    }

    @Test
    void isEmptyAtFirst() {
        assertThat(storage.getFirstLogIndex()).isEqualTo(1);
        assertThat(storage.getLastLogIndex()).isZero();
        assertThat(storage.getEntry(1)).isNull();
        assertThat(storage.getEntry(0)).isNull();
    }

    @Test
    void returnsTheStoredEntries() {
        LogEntry noOp = new LogEntry(EntryType.ENTRY_TYPE_NO_OP);
        noOp.setId(new LogId(1, 1));
        LogEntry voters = voters(2, "10.0.0.1:8402", "10.0.0.2:8402:1");
        LogEntry changing = voters(3, "10.0.0.1:8402");
        changing.setLearners(peers("10.0.0.3:8402"));
        changing.setOldPeers(peers("10.0.0.1:8402", "10.0.0.2:8402"));
        LogEntry empty = new LogEntry(EntryType.ENTRY_TYPE_DATA);
        empty.setId(new LogId(4, 2));
        List<LogEntry> entries = List.of(noOp, voters, changing, empty, data(5, 2));

        assertThat(storage.appendEntries(entries)).isEqualTo(5);
        for (int i = 0; i < 2; i++) {
            for (LogEntry entry : entries) {
                assertThat(storage.getEntry(entry.getId().getIndex())).isEqualTo(entry);
            }
            reopen();
        }
    }

    @Test
    void doesNotChangeTheBuffersOfItsCaller() {
        LogEntry entry = data(1, 1);
        storage.appendEntry(entry);

        assertThat(entry.getData().remaining()).isEqualTo(30);
    }

    @Test
    void doesNotStoreEntriesThatLeaveAGap() {
        assertThat(storage.appendEntries(data(1, 10, 1))).isEqualTo(10);

        assertThat(storage.appendEntries(data(12, 3, 1))).isZero();
        assertThat(storage.appendEntry(data(10, 2))).isFalse();
        assertThat(storage.getLastLogIndex()).isEqualTo(10);
    }

    @Test
    void saysHowManyEntriesAreStoredWhenTheLogFails() {
        storage.appendEntries(data(1, 10, 1));
        log.close();

        assertThat(storage.appendEntries(data(11, 5, 1))).isZero();
        assertThat(storage.truncateSuffix(5)).isFalse();
    }

    // JRaft would take null for an entry of term 0.
    @Test
    void aReadThatFailsIsNoMissingEntryAndFailsTheNode() {
        storage.appendEntries(data(1, 10, 1));
        log.close();

        assertThatThrownBy(() -> storage.getEntry(5))
                .isInstanceOf(LogEntryCorruptedException.class)
                .hasMessage("the log is closed");
        assertThat(log.failure()).isDone();
    }

    @Test
    void releasesTheFrontWithoutDeletingIt() {
        storage.appendEntries(data(1, 100, 1));

        assertThat(storage.truncatePrefix(50)).isTrue();

        assertThat(storage.getLastLogIndex()).isEqualTo(100);
        assertThat(storage.getFirstLogIndex()).isLessThanOrEqualTo(50);
        assertThat(storage.getEntry(50)).isEqualTo(data(50, 1));
        assertThat(storage.truncatePrefix(101)).isTrue();
        assertThat(storage.appendEntry(data(101, 1))).isTrue();
    }

    @Test
    void truncatesTheEnd() {
        storage.appendEntries(data(1, 100, 1));

        assertThat(storage.truncateSuffix(100)).isTrue();
        assertThat(storage.getLastLogIndex()).isEqualTo(100);
        assertThat(storage.truncateSuffix(60)).isTrue();

        assertThat(storage.getLastLogIndex()).isEqualTo(60);
        assertThat(storage.getEntry(61)).isNull();
        assertThat(storage.appendEntries(data(61, 2, 2))).isEqualTo(2);
        assertThat(storage.getEntry(61)).isEqualTo(data(61, 2));
    }

    @Test
    void refusesAResetWithoutASnapshot() {
        storage.appendEntries(data(1, 10, 1));

        assertThat(storage.reset(50)).isFalse();
        assertThat(storage.truncatePrefix(50)).isFalse();
        assertThat(storage.getLastLogIndex()).isEqualTo(10);
        assertThat(storage.reset(1)).isTrue();
        assertThat(storage.getLastLogIndex()).isZero();
    }

    @Test
    void restoresTheConfigurations() {
        storage.appendEntries(data(1, 50, 1));
        storage.appendEntry(voters(51, "a:1"));
        storage.appendEntries(data(52, 50, 1));
        LogEntry changing = voters(102, "a:1", "b:1");
        changing.setOldPeers(peers("a:1"));
        storage.appendEntry(changing);
        storage.appendEntry(voters(103, "a:1", "b:1"));
        reopen();

        assertThat(configurations.get(101).getConf().getPeers())
                .containsExactlyElementsOf(peers("a:1"));
        ConfigurationEntry joint = configurations.get(102);
        assertThat(joint.getOldConf().getPeers()).containsExactlyElementsOf(peers("a:1"));
        assertThat(joint.getConf().size()).isEqualTo(2);
        assertThat(configurations.getLastConfiguration().getId()).isEqualTo(new LogId(103, 1));
        assertThat(configurations.getLastConfiguration().getOldConf().isEmpty()).isTrue();
    }

    @Test
    void doesNotStartOnAClosedLog() {
        log.close();

        assertThat(storage.init(new LogStorageOptions())).isFalse();
        assertThat(log.failure()).isDone();
    }

    @Test
    @SuppressWarnings("deprecation") // JRaft's interface still has the method
    void knowsTheTermOfAStoredEntry() {
        storage.appendEntry(data(1, 7));

        assertThat(storage.getTerm(1)).isEqualTo(7);
        assertThat(storage.getTerm(2)).isZero();
    }

    @Test
    void countsTheEntriesThatWereStoredBeforeAFailure() {
        LogEntry wholeBatch = data(1, 1);
        wholeBatch.setData(ByteBuffer.wrap(Logs.command(1, 1, 1024 * 1024)));

        assertThat(storage.appendEntries(List.of(wholeBatch, data(3, 1)))).isEqualTo(1);
        assertThat(storage.getLastLogIndex()).isEqualTo(1);
    }

    @Test
    void doesNotTruncateReleasedEntries() {
        storage.appendEntries(data(1, 10, 1));
        storage.truncatePrefix(6);

        assertThat(storage.truncateSuffix(4)).isFalse();
        assertThat(storage.getLastLogIndex()).isEqualTo(10);
    }
}
