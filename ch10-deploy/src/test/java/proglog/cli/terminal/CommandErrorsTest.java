package proglog.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import java.io.EOFException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import proglog.CorruptLogException;
import proglog.LogUnavailableException;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.OutcomeUnknownException;
import proglog.grpc.NotPermittedException;

/// What a script learns of a command that failed.
final class CommandErrorsTest {

    private final StringWriter said = new StringWriter();
    private final CommandLine command =
            new CommandLine(CommandSpec.create()).setErr(new PrintWriter(said, true));

    @ParameterizedTest
    @MethodSource
    void printsTheReasonAndReturnsAnExitCode(int code, Exception failure, String reason) {
        assertThat(report(failure)).isEqualTo(code);

        assertThat(said.toString().lines()).containsExactly("proglog: " + reason);
    }

    static Stream<Arguments> printsTheReasonAndReturnsAnExitCode() {
        return Stream.of(
                Arguments.of(1, new LogUnavailableException("no leader"), "no leader"),
                Arguments.of(1, new IOException("no such file"), "no such file"),
                Arguments.of(1, new EOFException(), "the input ends too soon"),
                Arguments.of(1, new IllegalStateException(), "unexpected IllegalStateException"),
                Arguments.of(
                        1, new UncheckedIOException(new NoSuchFileException("a")), "no file a"),
                Arguments.of(1, new NotDirectoryException("a"), "a is not a directory"),
                Arguments.of(1, response(Status.UNAVAILABLE), "the server said so"),
                Arguments.of(2, new IllegalArgumentException("10 nodes"), "10 nodes"),
                Arguments.of(3, new OutcomeUnknownException("no response"), "no response"),
                Arguments.of(4, new NotPermittedException("not you", new IOException()), "not you"),
                Arguments.of(4, response(Status.PERMISSION_DENIED), "the server said so"),
                Arguments.of(4, response(Status.UNAUTHENTICATED), "the server said so"),
                Arguments.of(
                        5,
                        new OffsetOutOfRangeException(7, new OffsetRange(0, 3)),
                        "offset 7 is outside [0, 3)"),
                Arguments.of(6, new CorruptLogException("bad checksum"), "bad checksum"));
    }

    private static Exception response(Status status) {
        return status.withDescription("the server said so").asRuntimeException();
    }

    @Test
    void saysATimeoutInPlainWords() {
        String grpc = "Deadline CallOptions was exceeded after 4.95s waiting for name_resolver";

        report(Status.DEADLINE_EXCEEDED.withDescription(grpc).asRuntimeException());

        assertThat(said).hasToString("proglog: the server did not respond in time\n");
    }

    @Test
    void takesNoBrokenPipeForSuccess() {
        assertThat(report(new IOException("Broken pipe"))).isEqualTo(1);
    }

    @Test
    void escapesWhatWouldControlATerminal() {
        report(new IOException("no file \033[31mred"));

        assertThat(said).hasToString("proglog: no file \\u{1b}[31mred\n");
    }

    @Test
    void tellsAConsumerHowToGoOnAfterRetention() {
        var deleted = new OffsetOutOfRangeException(10, new OffsetRange(100, 100));

        assertThat(report(LostPositionException.saved(Optional.empty(), "billing", deleted)))
                .isEqualTo(5);

        assertThat(said.toString())
                .contains("the next 90 offsets", "./proglog positions billing --reset first");
    }

    @Test
    void namesThePartitionThatLacksAnOffset() {
        var deleted = new OffsetOutOfRangeException(1, new OffsetRange(2, 3));

        assertThat(report(LostPositionException.inPartition(4, deleted))).isEqualTo(5);
        assertThat(said.toString()).contains("offset 1 is outside [2, 3) in partition 4");
    }

    @Test
    void addsAdviceOnlyToAKnownSymptom() {
        assertThat(ConnectionAdvice.addTo("it does not speak TLS"))
                .startsWith("it does not speak TLS; leave out --certs");
    }

    private int report(Exception failure) {
        return new CommandErrors().handleExecutionException(failure, command, command.parseArgs());
    }
}
