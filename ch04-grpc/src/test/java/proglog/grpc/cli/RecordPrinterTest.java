package proglog.grpc.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.Bytes;
import proglog.LogRecord;

/// How records are printed.
final class RecordPrinterTest {

    private static final int BUFFER = 256 * 1024;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    @Test
    void printsAValueALine() throws IOException {
        RecordPrinter printer = new RecordPrinter(ConsumeOptions.Format.raw, out);

        print(printer, record("one"));
        print(printer, record(""));
        print(printer, record("three"));
        printer.flush();

        assertThat(out).hasToString("one\n\nthree\n");
    }

    @Test
    void printsTheOffsetAndTheTimeAsJson() throws IOException {
        RecordPrinter printer = new RecordPrinter(ConsumeOptions.Format.json, out);

        print(printer, record("ä"));
        printer.flush();

        assertThat(out)
                .hasToString(
                        "{\"offset\":7,\"appendedAt\":\"2026-11-20T08:00:00Z\",\"value\":\"w6Q=\"}\n");
    }

    @ParameterizedTest
    @CsvSource({
        "'a \"b\" \\ ä\n\0','\"text\":\"a \\\"b\\\" \\\\ ä\\n\\u0000\"'",
        "'\033[0m','\"text\":\"\\u001b[0m\"'",
        "'','\"text\":\"\"'"
    })
    void printsTextAsText(String value, String json) throws IOException {
        assertThat(readable(Bytes.utf8(value))).contains("\"offset\":7,").endsWith(json + "}\n");
    }

    @Test
    void printsOtherBytesInBase64() throws IOException {
        assertThat(readable(Bytes.wrap(new byte[] {(byte) 0xff, 1})))
                .endsWith(",\"base64\":\"/wE=\"}\n");
    }

    private String readable(Bytes value) throws IOException {
        RecordPrinter printer = new RecordPrinter(ConsumeOptions.Format.readable, out);
        print(printer, new LogRecord(7, Instant.parse("2026-11-20T08:00:00Z"), value));
        printer.flush();
        return out.toString(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource({
        "'%o:%s\\n','7:ä\n'",
        "'%S %T %d%%\\x1e','2 1795161600000 2026-11-20T08:00:00Z%\u001e'",
        "'%V\\t%v','2\tä'"
    })
    void printsWhatATemplateSays(String template, String printed) throws IOException {
        RecordPrinter printer = new RecordPrinter(RecordTemplate.parse(template), out);

        print(printer, record("ä"));
        printer.flush();

        assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo(printed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"%x", "100%", "\\q", "\\x1", "a\\"})
    void refusesATemplateThatMeansNothing(String template) {
        assertThatThrownBy(() -> RecordTemplate.parse(template))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("'" + template + "' has an unknown ");
    }

    @ParameterizedTest
    @CsvSource({"json, aw==, value, dg==", "readable, k, text, v"})
    void printsThePartitionAndTheKeyOfATopicsRecord(
            ConsumeOptions.Format format, String key, String field, String value)
            throws IOException {
        RecordPrinter printer = new RecordPrinter(format, out);

        printer.print(
                new ShownRecord(record("v"), Optional.of(Bytes.utf8("k")), List.of()),
                OptionalInt.of(3));
        printer.flush();

        assertThat(out.toString(StandardCharsets.UTF_8))
                .startsWith("{\"partition\":3,\"offset\":7,")
                .endsWith(",\"key\":\"" + key + "\",\"" + field + "\":\"" + value + "\"}\n");
    }

    @Test
    void printsThePartitionInATemplateOnlyForATopic() throws IOException {
        RecordPrinter printer = new RecordPrinter(RecordTemplate.parse("%p"), out);

        printer.print(ShownRecord.of(record("v")), OptionalInt.of(3));
        printer.flush();

        assertThat(out).hasToString("3");
        assertThatThrownBy(() -> print(printer, record("v"))).hasMessageContaining("needs --topic");
    }

    @Test
    void printsNothingBeforeThereIsEnough() throws IOException {
        RecordPrinter printer = new RecordPrinter(ConsumeOptions.Format.raw, out);

        print(printer, record("a"));

        assertThat(out.size()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {BUFFER - 2, BUFFER - 1, BUFFER, BUFFER + 1})
    void losesNothingOfALongValue(int length) throws IOException {
        RecordPrinter printer = new RecordPrinter(ConsumeOptions.Format.raw, out);
        String value = "x".repeat(length);

        print(printer, record("before"));
        print(printer, record(value));
        print(printer, record("after"));
        printer.flush();

        assertThat(out.toString(StandardCharsets.UTF_8))
                .isEqualTo("before\n" + value + "\nafter\n");
    }

    @Test
    void losesNothingWhereTheBufferIsFull() throws IOException {
        RecordPrinter printer = new RecordPrinter(ConsumeOptions.Format.raw, out);
        String value = "x".repeat(BUFFER - 8); // after "before\n" there is room for it alone

        print(printer, record("before"));
        print(printer, record(value));
        print(printer, record("after"));
        printer.flush();

        assertThat(out.toString(StandardCharsets.UTF_8))
                .isEqualTo("before\n" + value + "\nafter\n");
    }

    private static void print(RecordPrinter printer, LogRecord record) throws IOException {
        printer.print(ShownRecord.of(record), OptionalInt.empty());
    }

    private static LogRecord record(String value) {
        return new LogRecord(7, Instant.parse("2026-11-20T08:00:00Z"), Bytes.utf8(value));
    }
}
