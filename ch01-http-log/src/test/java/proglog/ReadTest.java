package proglog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

/// [InMemoryLog#read].
final class ReadTest {

    private final HoldingClock clock = new HoldingClock();
    private final InMemoryLog log = new InMemoryLog(clock);

    @Test
    void readsWhatWasAppended() {
        log.append(List.of(Bytes.utf8("a"), Bytes.utf8("b")));

        assertThat(log.read(0).value()).isEqualTo(Bytes.utf8("a"));
        assertThat(log.read(1).value()).isEqualTo(Bytes.utf8("b"));
        assertThat(log.read(1).offset()).isEqualTo(1);
    }

    @Test
    void readsTheSameRecordEachTime() {
        log.append(Bytes.utf8("a"));

        assertThat(log.read(0)).isEqualTo(log.read(0));
    }

    @Test
    void waitsWhileAnotherThreadAppends() throws Exception {
        log.append(Bytes.utf8("a"));
        clock.hold();
        var writer = Background.start(() -> log.append(Bytes.utf8("b")));
        writer.awaitBlocked();

        var reader = Background.start(() -> log.read(0).value());
        reader.awaitBlocked();
        clock.release();

        assertThat(reader.result()).isEqualTo(Bytes.utf8("a"));
        assertThat(writer.result()).isEqualTo(1);
    }

    @Test
    void saysWhichOffsetsThereAre() {
        log.append(Bytes.utf8("a"));

        assertThatThrownBy(() -> log.read(1))
                .isInstanceOf(OffsetOutOfRangeException.class)
                .hasMessage("offset 1 is outside [0, 1)");
        assertThatThrownBy(() -> log.read(-1)).hasMessage("offset -1 is outside [0, 1)");
    }

    @Test
    void readsNothingAfterClose() {
        log.append(Bytes.utf8("a"));
        log.close();

        assertThatThrownBy(() -> log.read(0)).isInstanceOf(LogUnavailableException.class);
    }
}
