package proglog.grpc.cli;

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
                arguments(GZIP, "", "has zero bytes"),
                arguments(GZIP, "-K:", "has zero bytes"),
                arguments("\377\376a\0\n\0", "", "byte-order mark of UTF-16"),
                arguments("\376\377\0a\0\n", "", "byte-order mark of UTF-16"),
                arguments("o\0n\0e\0\n\0", "", "not UTF-8 text"),
                arguments("1,a\nk\0,\0v\0\n\0", "-K,", "not UTF-8 text"),
                arguments("\357\273\277a\n", "", "byte-order mark"),
                arguments("\357\273\277a\r\n", "", "for its CRLF"),
                arguments("a\r\nb\r\n", "", "-D '\\r\\n'"),
                arguments("a\rb\rc\r", "", "CR alone"),
                arguments("\"Doe, J\",1\n", "-K,", "does not parse CSV"),
                arguments("a,1\nb,2\n", "-K:", "no line with the key delimiter ':'"));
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
                arguments("id,name\n1,ink\n", "-K,"),
                arguments("k\0v\n", "-K\0"),
                arguments("no key\r\nk:v\r\n", "-K:"),
                arguments("{\"id\":1}\t{\"a\":2}\n", "-K\t"),
                arguments("a\r\nb\r\n", "-D\\n"),
                arguments("a\0b\0", "-D\\0"),
                arguments("a\nb;", "-D;"),
                arguments(GZIP, "--whole"),
                arguments("{\"text\":\"a\"}\r\n", "-J"));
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
