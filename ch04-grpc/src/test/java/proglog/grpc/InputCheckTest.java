package proglog.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import proglog.Bytes;

/// `produce` warns of an input that does not fit its options. A character of an input is one byte.
final class InputCheckTest {

    private static final String GZIP = "\037\213\010\0\0\0\n\1\2";
    private static final String CONSUMED = "{\"offset\":0,\"appendedAt\":\"2026-01-01T00:00:00Z\",";

    private final ProduceOptions options = new ProduceOptions();
    private final List<String> warnings = new ArrayList<>();

    @ParameterizedTest
    @MethodSource
    void warnsOnce(String input, String option, String warning)
            throws IOException, InterruptedException {
        produce(input, option);

        assertThat(warnings).singleElement().asString().contains(warning);
    }

    static Stream<Arguments> warnsOnce() {
        return Stream.of(
                arguments(GZIP, "", "is a gzip file"),
                arguments(GZIP, "-K:", "gzip -dc <file> | proglog produce"),
                arguments("PLBK\0\0\0\1\1", "", "proglog restore --from"),
                arguments("\377\376a\0\n\0", "", "UTF-16"),
                arguments("o\0n\0e\0\n\0", "", "UTF-16"),
                arguments("\211PNG\r\n\032\n\0\0", "", "--whole"),
                arguments("\357\273\277a\n", "", "byte-order mark"),
                arguments("\357\273\277a\r\n", "", "for its CRLF"),
                arguments("a\r\nb\r\n", "", "-D '\\r\\n'"),
                arguments("a\rb\rc\r", "", "CR alone"),
                arguments("{\n  \"a\": 1\n}\n", "", "spans several lines"),
                arguments("[\r\n  {\"a\": 1}\r\n]", "", "spans several lines"),
                arguments("[{\"a\": 1},\n {\"a\": 2}]\n", "", "spans several lines"),
                arguments("[{\"a\":1},{\"a\":2}]\n", "", "JSON array on one line"),
                arguments(CONSUMED + "\"text\":\"a\"}\n", "", "use produce -J"),
                arguments(CONSUMED + "\"value\":\"YQ==\"}\n", "", "consume --output json"),
                arguments("{\"id\":1}\n", "-K:", "cuts in two"),
                arguments("a,1\nb,2\n", "-K:", "no line with the key delimiter ':'"),
                arguments("\"Doe, J\",1\n", "-K,", "does not parse CSV"),
                arguments("id,name\n1,ink\n", "-K,", "CSV header"),
                arguments("name;unit price\nink;2.50\n", "", "CSV header"),
                arguments("a\nb\n", "-D;", "does not contain the delimiter"));
    }

    @ParameterizedTest
    @MethodSource
    void saysNothingOfAnInputThatFits(String input, String option)
            throws IOException, InterruptedException {
        produce(input, option);

        assertThat(warnings).isEmpty();
    }

    static Stream<Arguments> saysNothingOfAnInputThatFits() {
        return Stream.of(
                arguments("", "-K:"),
                arguments("hello, world\n1\n", ""),
                arguments("{\"a\":1}\n{\"a\":2}\n", ""),
                arguments("[{\"a\":1}]\n[{\"a\":2}]\n", ""),
                arguments("[INFO] up\n", ""),
                arguments("1,ink\n2,pen\n", ""),
                arguments("no key\r\nk:v\r\n", "-K:"),
                arguments("{\"id\":1}\t{\"a\":2}\n", "-K\t"),
                arguments("a\r\nb\r\n", "-D\\n"),
                arguments("a\0b\0", "-D\\0"),
                arguments("a\nb;", "-D;"),
                arguments(GZIP, "--whole"),
                arguments(CONSUMED + "\"text\":\"a\"}\r\n", "-J"));
    }

    @ParameterizedTest
    @CsvSource({"99, 0", "100, 1"})
    void warnsOfMissingKeysBeforeALongInputEnds(int lines, int early) throws Exception {
        options.expectKeys(Bytes.utf8(":"));
        options.warnTo(warnings::add);
        byte[] input = "no key\n".repeat(lines).getBytes(StandardCharsets.US_ASCII);

        options.sendLines(new ByteArrayInputStream(input), _ -> false);

        assertThat(warnings).hasSize(early);
    }

    @Test
    void rejectsACompressedFileInPlaceOfJson() {
        assertThatThrownBy(() -> produce(GZIP, "-J"))
                .hasMessage(
                        "the input is a gzip file, not JSON; use gzip -dc <file> | proglog"
                                + " produce");
    }

    @Test
    void rejectsADirectory(@TempDir Path directory) {
        new CommandLine(options).parseArgs(directory.toString());

        assertThatThrownBy(options::size).hasMessageStartingWith("%s is a directory", directory);
    }

    private void produce(String input, String option) throws IOException, InterruptedException {
        if (option.startsWith("-K")) {
            options.expectKeys(Bytes.utf8(option.substring(2)));
        } else if (option.equals("-J")) {
            options.expectJson();
        } else if (!option.isEmpty()) {
            new CommandLine(options).parseArgs(option);
        }
        options.warnTo(warnings::add);
        byte[] bytes = input.getBytes(StandardCharsets.ISO_8859_1);
        options.sendLines(new ByteArrayInputStream(bytes), _ -> true);
    }
}
