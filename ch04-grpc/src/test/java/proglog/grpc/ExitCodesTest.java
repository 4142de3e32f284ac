package proglog.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.SequenceInputStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.Background;
import proglog.Bytes;
import proglog.InMemoryLog;
import proglog.SettableClock;
import proglog.grpc.cli.ChannelOptions;
import proglog.grpc.cli.LogClient;
import proglog.grpc.cli.Terminal;

/// The exit code of a command says what happened to the records, whatever its input and output do.
final class ExitCodesTest {

    private final Loopback loopback = new Loopback();
    private final SettableClock clock = new SettableClock();
    private final InMemoryLog log = new InMemoryLog(clock);
    private final LogServer server = loopback.serve(log);
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final StringWriter messages = new StringWriter();

    @AfterEach
    void stop() {
        loopback.close();
    }

    @ParameterizedTest
    @CsvSource({"Broken pipe, 0", "No space left on device, 1"})
    void produceAppendsAllLinesWhenItsOutputFails(String reason, int warnings) {
        assertThat(run(text("a\n".repeat(3000)), failing(reason), "produce")).isZero();

        assertThat(log.offsets().size()).isEqualTo(3000);
        assertThat(messages.toString().lines()).hasSize(warnings);
    }

    @ParameterizedTest
    @ValueSource(strings = {"offsets", "none"})
    void produceCountsTheAppendedLinesThatGotNoOffset(String output) {
        InputStream damaged =
                new InputStream() {
                    @Override
                    public int read() throws IOException {
                        throw new IOException("a bad disk");
                    }

                    @Override
                    public int read(byte[] into, int start, int length) throws IOException {
                        return read();
                    }
                };
        OutputStream screen = output.equals("none") ? out : failing("No space left on device");

        int exitCode =
                run(
                        new SequenceInputStream(text("a\nb\n"), damaged),
                        screen,
                        "produce",
                        "--output",
                        output);

        assertThat(exitCode).isEqualTo(3);
        assertThat(messages)
                .hasToString(
                        "proglog: the first 2 lines are appended, no later one is: a bad disk\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--output=none", "--whole", "--delimiter=ab"})
    void produceRefusesAnEndlessValueAtTheLimit(String option) {
        Zeros zeros = new Zeros();

        assertThat(run(zeros, out, "produce", option)).isEqualTo(2);

        assertThat(zeros.given).isLessThan(18 << 20);
        assertThat(messages.toString())
                .contains(" 1 was rejected: the record is over the limit of 16777216");
    }

    @Test
    void produceNamesTheFileOfARefusedLine(@TempDir Path folder) throws IOException {
        Path first = Files.writeString(folder.resolve("first"), "a\n");
        Path second =
                Files.writeString(
                        folder.resolve("second"), "b\n" + "x".repeat((16 << 20) + 1) + "\nc\n");

        assertThat(run(text(""), out, "produce", "" + first, "" + second, "" + first)).isEqualTo(2);

        assertThat(log.offsets().size()).isEqualTo(2);
        assertThat(messages.toString())
                .startsWith("proglog: line 3 was rejected")
                .contains("(line 2 of " + second);
    }

    @Test
    void produceTakesAnAtSignAsItIs() {
        assertThat(run(text("a@b@@c"), out, "produce", "-D", "@@")).isZero();

        assertThat(log.read(0).value().toUtf8()).isEqualTo("a@b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\033[31m", "-\033[31m"})
    void aFileNameControlsNoTerminal(String name) {
        assertThat(run(text(""), out, "produce", name)).isNotZero();

        assertThat(messages.toString()).contains("\\u{1b}[31m").doesNotContain("\033[31m");
    }

    @Test
    void consumeFailsWhenItsOutputIsLost() {
        log.append(Bytes.utf8("a"));

        assertThat(run(text(""), failing("No space left on device"), "consume")).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({
        "--count=-1, is negative",
        "--tail=-1, is negative",
        "--from=99999999999999999999, is not a long",
        "'--count=1,5', is not a number"
    })
    void consumeRefusesANumberThatCannotBeMeant(String option, String words) {
        assertThat(run(text(""), out, "consume", option)).isEqualTo(2);

        assertThat(messages.toString()).contains(words);
    }

    @Test
    void consumeFollowsFromATimeThatLiesAhead() throws InterruptedException {
        String since = "--since=" + clock.instant().plusSeconds(5);
        List<String> words = List.of("consume", since, "--follow", "--count=1");
        try (var command =
                Background.start(() -> run(text(""), out, words.toArray(String[]::new)))) {
            Background.until(() -> VirtualThreads.named("follow") > 0);
            log.append(Bytes.utf8("early"));
            clock.advance(Duration.ofSeconds(5));
            log.append(Bytes.utf8("late"));

            assertThat(command.result()).isZero();
        }
        assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo("late\n");
    }

    private int run(InputStream in, OutputStream screen, String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.add("--addr=127.0.0.1:" + server.address().getPort());
        return LogClient.commandLine(ChannelOptions::new, new Terminal(in, screen))
                .setErr(new PrintWriter(messages, true))
                .execute(all.toArray(String[]::new));
    }

    private static InputStream text(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }

    private static OutputStream failing(String reason) {
        return new OutputStream() {
            @Override
            public void write(int one) throws IOException {
                throw new IOException(reason);
            }
        };
    }

    /// An input without an end. For one thread at a time.
    private static final class Zeros extends InputStream {

        private long given; // written by the reader, which has ended when the test looks

        @Override
        public int read() {
            given++;
            return 0;
        }

        @Override
        public int read(byte[] into, int start, int length) {
            Arrays.fill(into, start, start + length, (byte) 0);
            given += length;
            return length;
        }
    }
}
