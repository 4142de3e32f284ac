package proglog.grpc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.OptionalInt;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.Bytes;
import proglog.LogRecord;

final class RecordJsonTest {

    // Zeros, characters of one to four bytes, and two kinds of what is no text.
    @ParameterizedTest
    @ValueSource(strings = {"00", "22c285e282acf09f98800a", "ff01", "80"})
    void writesALargeValueInSmallPieces(String repeated) {
        Bytes value = Bytes.wrap(HexFormat.of().parseHex(repeated.repeat(100_001)));
        ShownRecord record = ShownRecord.of(new LogRecord(7, Instant.EPOCH, value));

        ByteArrayOutputStream joined = new ByteArrayOutputStream();
        for (Bytes piece : RecordJson.readablePieces(record, OptionalInt.empty())) {
            assertThat(piece.length()).isLessThan(300_000);
            joined.writeBytes(piece.toByteArray());
        }

        assertThat(
                        Arrays.mismatch(
                                joined.toByteArray(),
                                RecordJson.readable(record, OptionalInt.empty()).toByteArray()))
                .isEqualTo(-1);
    }
}
