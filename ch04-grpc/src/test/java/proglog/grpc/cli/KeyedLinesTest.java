package proglog.grpc.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import proglog.Bytes;

/// Input with keys is text, in UTF-16 if its byte-order mark says so; plain values are bytes.
final class KeyedLinesTest {

    private static final String WINDOWS = "\uFEFF4711,Grüße 🙂\r\nключ,上\r\n";
    private static final List<Bytes> LINES =
            List.of(Bytes.utf8("4711,Grüße 🙂"), Bytes.utf8("ключ,上"));

    private final List<Bytes> sent = new ArrayList<>();

    private void send(InputStream in, String... arguments) throws Exception {
        ProduceOptions options = CommandLine.populateCommand(new ProduceOptions(), arguments);
        options.expectKeys(Bytes.utf8(","));
        options.sendLines(in, sent::addAll);
    }

    private void send(byte[] in, String... arguments) throws Exception {
        send(new ByteArrayInputStream(in), arguments);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void decodesJoinedFilesThatArriveAByteAtATime(Charset charset) throws Exception {
        send(
                new ByteArrayInputStream((WINDOWS + WINDOWS).getBytes(charset)) {
                    @Override
                    public synchronized int read(byte[] target, int at, int most) {
                        return super.read(target, at, Math.min(1, most));
                    }
                });

        assertThat(sent.subList(0, 2)).isEqualTo(LINES);
        assertThat(sent.subList(2, sent.size())).isEqualTo(LINES);
    }

    @Test
    void eachFileHasItsOwnEncoding(@TempDir Path folder) throws Exception {
        send(
                new byte[0],
                Files.writeString(folder.resolve("a"), WINDOWS, UTF_16LE).toString(),
                Files.writeString(folder.resolve("empty"), "\uFEFF", UTF_8).toString(),
                Files.writeString(folder.resolve("b"), WINDOWS, UTF_8).toString());

        assertThat(sent.subList(0, 2)).isEqualTo(LINES);
        assertThat(sent.subList(2, sent.size())).isEqualTo(LINES);
    }

    @ParameterizedTest
    @CsvSource({"'', UTF-8", "a, UTF-8", "'a,', UTF-8", "'a,b', UTF-8", "'a,🙂', UTF-16"})
    void sendsATypedLineBeforeItReadsAgain(String line, Charset charset) throws Exception {
        send(
                new ByteArrayInputStream((line + "\n").getBytes(charset)) {
                    @Override
                    public synchronized int read(byte[] target, int at, int most) {
                        if (available() == 0) { // a terminal would block here
                            assertThat(sent).containsExactly(Bytes.utf8(line));
                        }
                        return super.read(target, at, most);
                    }
                });

        assertThat(sent).containsExactly(Bytes.utf8(line));
    }

    @Test
    void keepsSurrogatePairsWholeInALongText() throws Exception {
        String line = "k," + "🙂".repeat(200_000);

        send(("\uFEFF" + line + "\n" + line).getBytes(UTF_16LE));

        assertThat(sent).containsExactly(Bytes.utf8(line), Bytes.utf8(line));
    }

    @Test
    void refusesTextThatIsCutInsideACharacter() {
        byte[] whole = WINDOWS.getBytes(UTF_16LE);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> send(Arrays.copyOf(whole, whole.length - 1)))
                .withMessageContaining("not valid");
        assertThat(sent).containsExactly(LINES.getFirst());
    }

    @Test
    void binaryKeysAndValuesStay() throws Exception {
        send("\0\0\0\1,\0\377\r\nk,h\0i\0,\0".getBytes(ISO_8859_1), "-D", "\\n");

        assertThat(sent)
                .map(line -> new String(line.toByteArray(), ISO_8859_1))
                .containsExactly("\0\0\0\1,\0\377\r", "k,h\0i\0,\0");
    }

    @ParameterizedTest
    @CsvSource({"'1,\r\n', '1,'", "'1,a\n\n\uFEFF\n', '1,a||'", "',\0a\0', ',\0a\0'"})
    void takesEmptyKeysValuesAndLines(String input, String lines) throws Exception {
        send(input.getBytes(UTF_8));

        assertThat(sent).map(Bytes::toUtf8).containsExactly(lines.split("\\|", -1));
    }

    @Test
    void plainValuesStayBytes() throws Exception {
        new ProduceOptions()
                .sendLines(new ByteArrayInputStream(WINDOWS.getBytes(UTF_8)), sent::addAll);

        assertThat(sent).first().isEqualTo(Bytes.utf8("\uFEFF4711,Grüße 🙂\r"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1,a\r2,b\r", "\r1,a"})
    void refusesLinesThatEndInACarriageReturnAlone(String input) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> send(input.getBytes(UTF_8)))
                .withMessageContaining("-D '\\r'");
        assertThat(sent).isEmpty();
    }
}
