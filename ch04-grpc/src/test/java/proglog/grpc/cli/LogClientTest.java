package proglog.grpc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import proglog.Bytes;
import proglog.InMemoryLog;
import proglog.SettableClock;
import proglog.grpc.LogServer;
import proglog.grpc.Loopback;

/// The commands of the client, as typed at a terminal.
final class LogClientTest {

    private final Loopback loopback = new Loopback();
    private final SettableClock clock = new SettableClock();
    private final InMemoryLog log = new InMemoryLog(clock);
    private final LogServer server = loopback.serve(log);
    private final String address = "127.0.0.1:" + server.address().getPort();
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final StringWriter messages = new StringWriter();

    @AfterEach
    void stop() {
        loopback.close();
    }

    @Test
    void producesALineARecordAndPrintsItsOffset() {
        assertThat(run("one\ntwo\n\nlast", "produce")).isZero();

        assertThat(printed()).isEqualTo("0\n1\n2\n3\n");
        assertThat(values()).containsExactly("one", "two", "", "last");
    }

    @Test
    void warnsOfAnInputThatDoesNotFitAndStoresEveryByte() {
        assertThat(run("one\r\ntwo\r\n", "produce", "-")).isZero();

        assertThat(messages.toString())
                .startsWith("proglog: warning: the input has lines that end in CRLF")
                .hasLineCount(1);
        assertThat(values()).containsExactly("one\r", "two\r");
    }

    @Test
    void producesManyLinesInOrder() {
        List<String> lines = IntStream.range(0, 20_000).mapToObj(Integer::toString).toList();

        assertThat(run(String.join("\n", lines), "produce")).isZero();

        assertThat(values()).isEqualTo(lines);
        assertThat(printed().lines()).containsExactlyElementsOf(lines);
    }

    @Test
    void printsAnOffsetBeforeTheNextLineIsTyped() throws IOException, InterruptedException {
        PipedOutputStream keyboard = new PipedOutputStream();
        PipedInputStream screen = new PipedInputStream();
        Terminal terminal =
                new Terminal(
                        new PipedInputStream(keyboard),
                        new BufferedOutputStream(new PipedOutputStream(screen)));
        Thread command = Thread.ofVirtual().start(() -> run(terminal, "produce"));

        keyboard.write("a\n".getBytes(StandardCharsets.US_ASCII));
        keyboard.flush();
        assertThat(reader(screen).readLine()).isEqualTo("0");

        keyboard.close();
        assertThat(screen.read()).isEqualTo(-1);
        command.join();
    }

    @Test
    void consumesAllRecords() {
        append("a", "b", "c");

        assertThat(run("", "consume")).isZero();

        assertThat(printed()).isEqualTo("a\nb\nc\n");
    }

    @Test
    void consumesARangeAsJson() {
        append("a", "b", "c", "d");

        assertThat(run("", "consume", "--from", "1", "--count", "2", "--output", "json")).isZero();

        assertThat(printed())
                .isEqualTo(
                        """
                        {"offset":1,"appendedAt":"%1$s","value":"Yg=="}
                        {"offset":2,"appendedAt":"%1$s","value":"Yw=="}
                        """
                                .formatted(clock.instant()));
    }

    @Test
    void consumesSinceATime() {
        append("old");
        Instant later = clock.advance(Duration.ofSeconds(10));
        append("new");

        assertThat(run("", "consume", "--since", later.minusSeconds(1).toString())).isZero();

        assertThat(printed()).isEqualTo("new\n");
    }

    @Test
    void consumesTheLastRecords() {
        append("a", "b", "c");

        assertThat(run("", "consume", "--tail", "2", "-f", "%o=%s;")).isZero();
        assertThat(printed()).isEqualTo("1=b;2=c;");
        assertThat(run("", "consume", "--tail", "9")).isZero();
        assertThat(printed()).isEqualTo("a\nb\nc\n");
    }

    @Test
    void producesWhatIsBetweenDelimiters() {
        assertThat(run("a\nb\0c\0", "produce", "-D", "\\0", "--output", "none")).isZero();
        assertThat(run("d\ne\n", "produce", "--whole")).isZero();

        assertThat(values()).containsExactly("a\nb", "c", "d\ne\n");
    }

    @Test
    void namesTheLineThatIsRefused() {
        String tooLong = "x".repeat(18 * 1024 * 1024);

        assertThat(run("a\nb\n" + tooLong + "\nc\n", "produce")).isEqualTo(2);

        assertThat(messages.toString()).startsWith("proglog: line 3 was rejected: ");
        assertThat(printed()).isEqualTo("0\n1\n");
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {
                "--since soon, 'soon' is not a time such as 10m",
                "--count many, 'many' is not a number",
                "--format %q, '%q' has an unknown placeholder"
            })
    void complainsInPlainWords(String option, String words) {
        assertThat(run("", ("consume " + option).split(" "))).isEqualTo(2);

        assertThat(messages.toString()).contains(words).doesNotContain("java.", "Exception");
    }

    @Test
    void followsUntilItHasEnoughRecords() throws IOException, InterruptedException {
        PipedInputStream screen = new PipedInputStream();
        Terminal terminal =
                new Terminal(new ByteArrayInputStream(new byte[0]), new PipedOutputStream(screen));
        append("a");
        Thread command =
                Thread.ofVirtual()
                        .start(() -> run(terminal, "consume", "--follow", "--count", "2"));
        BufferedReader lines = reader(screen);

        assertThat(lines.readLine()).isEqualTo("a");
        append("b");

        assertThat(lines.readLine()).isEqualTo("b");
        assertThat(lines.readLine()).isNull();
        command.join();
    }

    private static BufferedReader reader(InputStream screen) {
        return new BufferedReader(new InputStreamReader(screen, StandardCharsets.UTF_8));
    }

    @Test
    void printsTheRangeForAnUnknownOffset() {
        append("a", "b");

        assertThat(run("", "consume", "--from", "-1")).isEqualTo(5);
        assertThat(run("", "consume", "--from", "3")).isEqualTo(5);
        assertThat(run("", "consume", "--from", "2")).isZero();
        assertThat(printed()).isEmpty();
        assertThat(messages.toString())
                .isEqualTo(
                        """
                        proglog: offset -1 is outside [0, 2)
                        proglog: offset 3 is outside [0, 2)
                        """);
        messages.getBuffer().setLength(0);
        assertThat(run("", "offsets")).isZero();
        assertThat(messages).hasToString("[0, 2)\n");
    }

    @Test
    void printsTheHealthOfAServer() {
        assertThat(run("", "health")).isZero();
        assertThat(run("", "health", "--service", "log.v1.Log")).isZero();

        assertThat(messages.toString()).isEqualTo("SERVING\nSERVING\n");
        assertThat(run("", "health", "--service", "nobody")).isEqualTo(1);

        messages.getBuffer().setLength(0);
        server.serving(false);
        assertThat(run("", "health")).isEqualTo(1);
        assertThat(messages).hasToString("NOT_SERVING\n");
    }

    @Test
    void reportsARefusedConnection() {
        server.close();

        for (String command : List.of("produce", "consume", "offsets", "health")) {
            assertThat(run("a", command)).as(command).isEqualTo(1);
        }

        assertThat(messages.toString().lines())
                .hasSize(4)
                .allSatisfy(line ->
                        assertThat(line)
                                .startsWith("proglog: the connection failed: ")
                                .contains("Connection refused"));
    }

    @Test
    void stopsQuietlyWhenItsOutputIsClosed() {
        append("a");
        Terminal closed =
                new Terminal(
                        new ByteArrayInputStream(new byte[0]),
                        new OutputStream() {
                            @Override
                            public void write(int one) throws IOException {
                                throw new IOException("Broken pipe");
                            }
                        });

        assertThat(run(closed, "consume")).isZero();
        assertThat(messages.toString()).isEmpty();
    }

    private int run(String input, String... arguments) {
        out.reset();
        byte[] bytes = input.getBytes(StandardCharsets.UTF_8);
        return run(new Terminal(new ByteArrayInputStream(bytes), out), arguments);
    }

    private int run(Terminal terminal, String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--addr", address));
        CommandLine commands = LogClient.commandLine(ChannelOptions::new, terminal);
        PrintWriter writer = new PrintWriter(messages, true);
        commands.setOut(writer).setErr(writer);
        return commands.execute(all.toArray(String[]::new));
    }

    private String printed() {
        return out.toString(StandardCharsets.UTF_8);
    }

    private void append(String... values) {
        for (String value : values) {
            log.append(Bytes.utf8(value));
        }
    }

    private List<String> values() {
        List<String> values = new ArrayList<>();
        for (long offset = 0; offset < log.offsets().next(); offset++) {
            values.add(log.read(offset).value().toUtf8());
        }
        return values;
    }
}
