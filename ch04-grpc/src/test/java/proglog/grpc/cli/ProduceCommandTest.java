package proglog.grpc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Channel;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import proglog.Bytes;
import proglog.CommitLog;
import proglog.OffsetRange;

/// `produce` with other connections than that of a single server.
final class ProduceCommandTest {

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    @ParameterizedTest
    @ValueSource(strings = {"-K", "-J"})
    void decodesTheInputIfTheConnectionTakesText(String option) {
        Collecting connection = new Collecting();

        assertThat(produce(connection, "\uFEFFa,1\n", option)).isZero();

        assertThat(connection.sent).containsExactly(Bytes.utf8("a,1"));
    }

    @Test
    void finishesTheSenderAndPrintsTheLastRange() {
        Collecting connection = new Collecting();

        assertThat(produce(connection, "a\nb\n", "--output=ranges")).isZero();

        assertThat(connection.isFinished).isTrue();
        assertThat(out).hasToString("[0, 2)\n");
    }

    @Test
    void reportsAnUnknownOutcomeWhenSendingEndsWithAnError() {
        Collecting connection =
                new Collecting() {
                    @Override
                    public void finish() {
                        throw new OutOfMemoryError("in a test");
                    }
                };

        assertThat(produce(connection, "a\n", "--output=offsets")).isEqualTo(3);

        assertThat(out).hasToString("0\n");
    }

    private int produce(Collecting connection, String input, String option) {
        var in = new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8));
        return new CommandLine(new ProduceCommand(connection, new Terminal(in, out)))
                .setErr(new PrintWriter(PrintWriter.nullWriter()))
                .setExecutionExceptionHandler((failure, _, _) -> LogClient.exitCode(failure))
                .execute(option);
    }

    /// Acknowledges everything at once. A test reads it after the command has ended.
    private static class Collecting
            implements LogConnection.Options, LogConnection, LogConnection.Sender {

        private final List<Bytes> sent = new ArrayList<>();
        private boolean isFinished;

        @Option(names = "-K")
        private boolean hasKeys;

        @Option(names = "-J")
        private boolean isJson;

        @Override
        public Optional<Bytes> keyDelimiter() {
            return hasKeys ? Optional.of(Bytes.utf8(",")) : Optional.empty();
        }

        @Override
        public boolean readsJson() {
            return isJson;
        }

        @Override
        public LogConnection connect() {
            return this;
        }

        @Override
        public Sender sender() {
            return this;
        }

        @Override
        public List<CompletableFuture<OffsetRange>> send(List<Bytes> values) {
            int first = sent.size();
            sent.addAll(values);
            return List.of(CompletableFuture.completedFuture(new OffsetRange(first, sent.size())));
        }

        @Override
        public void finish() {
            isFinished = true;
        }

        @Override
        public Channel channel() {
            throw new UnsupportedOperationException();
        }

        @Override
        public CommitLog log() {
            throw new UnsupportedOperationException();
        }

        @Override
        public OffsetRange offsets() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close() {}
    }
}
