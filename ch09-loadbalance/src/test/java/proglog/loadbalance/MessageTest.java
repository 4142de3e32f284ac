package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.time.Instant;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.Bytes;
import proglog.LogRecord;
import proglog.logs.v1.Envelope;

final class MessageTest {

    private static final Message ORDER =
            Message.of("pen").withKey("").withHeader("by", "a").withHeader("by", "b");

    @Test
    void isTheEnvelopeOfTheProto() throws IOException {
        Envelope envelope = Envelope.parseFrom(ORDER.toEnvelope().toByteArray());
        Envelope stored =
                envelope.toBuilder().setCondition(ByteString.copyFromUtf8("skipped")).build();

        assertThat(envelope.getValue().toStringUtf8()).isEqualTo("pen");
        assertThat(Message.ofEnvelope(Bytes.wrap(stored.toByteArray()))).isEqualTo(ORDER);
    }

    @Test
    void readsAnEnvelopeInsideALargerArray() {
        byte[] around = new byte[100];
        ORDER.toEnvelope().copyTo(around, 7);

        assertThat(Message.ofEnvelope(Bytes.wrap(around).slice(7, ORDER.toEnvelope().length())))
                .isEqualTo(ORDER);
    }

    @Test
    void givesTheLastHeaderOfAName() {
        assertThat(ORDER.header("by")).contains(Bytes.utf8("b"));
        assertThat(ORDER.header("to")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"12", "120561", "12ffffffff0f", "0c", "220108"})
    void refusesWhatIsNoEnvelope(String hex) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Message.ofEnvelope(Bytes.wrap(HexFormat.of().parseHex(hex))));
    }

    @Test
    void aNullValueDiffersFromAnEmptyOne() {
        Message tombstone = Message.of(Bytes.NULL).withHeader("a", Bytes.NULL).withHeader("b", "");

        Message read = Message.ofEnvelope(tombstone.toEnvelope());

        assertThat(read).isEqualTo(tombstone);
        assertThat(read.value().isNull()).isTrue();
        assertThat(read.headers()).map(one -> one.getValue().isNull()).containsExactly(true, false);
        assertThat(Message.ofEnvelope(Message.of("").toEnvelope()))
                .isEqualTo(Message.of(""))
                .isNotEqualTo(Message.of(Bytes.NULL));
    }

    @Test
    void equalsAMessageWithTheSamePartsOnly() {
        Message read = Message.ofEnvelope(ORDER.toEnvelope());

        assertThat(read).hasSameHashCodeAs(ORDER).doesNotHaveSameHashCodeAs(ORDER.withKey("other"));
        assertThat(read.key()).contains(Bytes.EMPTY);
        assertThat(ORDER.withKey(Bytes.NULL).key()).isEmpty();
        assertThat(ORDER.withHeader("a", Bytes.NULL)).isNotEqualTo(ORDER.withHeader("a", ""));
    }

    @Test
    void isStoredWithItsOffsetAndTime() {
        assertThat(StoredMessage.of(new LogRecord(7, Instant.EPOCH, ORDER.toEnvelope())))
                .isEqualTo(new StoredMessage(7, Instant.EPOCH, ORDER));
    }
}
