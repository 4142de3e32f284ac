package proglog.grpc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.InsecureChannelCredentials;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import proglog.InMemoryLog;
import proglog.grpc.LogServer;
import proglog.grpc.LogService;
import proglog.grpc.Loopback;
import proglog.grpc.Requests;
import proglog.v1.LogGrpc;

/// The options that every command of the client has.
final class ChannelOptionsTest {

    private static final Metadata.Key<String> TRACE =
            Metadata.Key.of("traceparent", Metadata.ASCII_STRING_MARSHALLER);

    private final Loopback loopback = new Loopback();
    private final List<String> received = new CopyOnWriteArrayList<>();
    private final StringWriter printed = new StringWriter();
    private final LogServer server =
            loopback.start(
                    LogServer.builder()
                            .intercept(new HeaderRecorder())
                            .serve(new LogService(new InMemoryLog())));

    @AfterEach
    void stop() {
        loopback.close();
    }

    @Test
    void sendHeaders() {
        assertThat(offsets("--header", "traceparent: 00-a-b-01")).isZero();

        assertThat(received).containsOnly("00-a-b-01");
    }

    @Test
    void connectAProgramThroughTheResolverForUnusualNames() {
        String target = "proglog-host:///127.0.0.1:" + server.address().getPort();

        try (LogConnection connection =
                ChannelOptions.connect(
                        target, InsecureChannelCredentials.create(), List.of("traceparent: a"))) {
            var client = LogGrpc.newBlockingStub(connection.channel());
            assertThat(client.produce(Requests.record("a")).getCount()).isEqualTo(1);
        }

        assertThat(received).containsExactly("a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"traceparent", ": 00-a-b-01", "a b: c"})
    void rejectAMalformedHeader(String header) {
        assertThat(offsets("--header", header)).isEqualTo(2);

        assertThat(printed).asString().startsWith("proglog: ");
        assertThat(received).isEmpty();
    }

    private int offsets(String... options) {
        List<String> all = new ArrayList<>(List.of("offsets"));
        all.addAll(List.of(options));
        all.addAll(List.of("--addr", "127.0.0.1:" + server.address().getPort()));
        Terminal terminal =
                new Terminal(new ByteArrayInputStream(new byte[0]), new ByteArrayOutputStream());
        CommandLine commands = LogClient.commandLine(ChannelOptions::new, terminal);
        PrintWriter writer = new PrintWriter(printed, true);
        return commands.setOut(writer).setErr(writer).execute(all.toArray(String[]::new));
    }

    private final class HeaderRecorder implements ServerInterceptor {

        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            received.add(String.valueOf(headers.get(TRACE)));
            return next.startCall(call, headers);
        }
    }
}
