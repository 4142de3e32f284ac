package proglog.consensus.jraft.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import proglog.Bytes;

final class ConfigurationCacheTest {

    private final List<Long> read = new ArrayList<>();
    private final ConfigurationCache cache = new ConfigurationCache(this::everyTenth);

    @Test
    void readsAnUnchangedLogOnce() {
        assertThat(indexes(0, 1, 20)).containsExactly(10L, 20L);
        assertThat(indexes(0, 1, 20)).containsExactly(10L, 20L);

        assertThat(read).containsExactly(20L, 10L);
    }

    @Test
    void followsBothEndsOfTheLog() {
        assertThat(indexes(0, 1, 0)).isEmpty();
        assertThat(indexes(0, 1, 30)).containsExactly(10L, 20L, 30L);
        assertThat(indexes(0, 20, 30)).containsExactly(20L, 30L);
    }

    @Test
    void readsAgainAfterATruncation() {
        assertThat(indexes(0, 1, 10)).containsExactly(10L);
        assertThat(indexes(1, 1, 10)).containsExactly(10L);

        assertThat(read).containsExactly(10L, 10L);
    }

    private List<Long> indexes(long epoch, long first, long latest) {
        return cache.of(epoch, first, latest).stream().map(RaftEntry::index).toList();
    }

    private RaftEntry everyTenth(long index) {
        read.add(index);
        byte[] value = new byte[EntryHeader.BYTES];
        new EntryHeader(EntryKind.CONFIGURATION, 0, 1, 0, 0, index - 10).encode(value);
        return RaftEntry.decode(index, Bytes.wrap(value));
    }
}
