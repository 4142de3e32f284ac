package proglog.grpc.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import proglog.Batch;
import proglog.CommitLog;
import proglog.Consistency;
import proglog.Deadline;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.LogUnavailableException;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.grpc.LogServer;
import proglog.grpc.LogService;
import proglog.grpc.ServerInfo;

/// The end that `consume` and `offsets` get with the address of one server.
final class SingleServerTest {

    private static final OffsetRange OWN = new OffsetRange(0, 3);
    private static final List<ServerInfo> SERVERS = List.of(new ServerInfo("a", "a:1", false));

    @Test
    void aFollowerThatIsBehindGivesItsLeadersEnd() throws IOException {
        OffsetRange leaders = new OffsetRange(0, 9);
        Follower behind = new Follower(new OffsetOutOfRangeException(99, leaders));

        assertThat(offsetsOf(new LogService(behind, () -> SERVERS))).isEqualTo(leaders);
    }

    @Test
    void aFollowerThatIsCutOffGivesNoEnd() {
        Follower cutOff = new Follower(new LogUnavailableException("no leader is known"));

        assertThatThrownBy(() -> offsetsOf(new LogService(cutOff, () -> SERVERS)))
                .isInstanceOf(LogUnavailableException.class)
                .hasMessageStartingWith("no leader has confirmed the end of the log");
    }

    @Test
    void aServerWithoutAClusterGetsNoRead() throws IOException {
        Follower alone = new Follower(new LogUnavailableException("it was read"));

        assertThat(offsetsOf(new LogService(alone))).isEqualTo(OWN);
    }

    private static OffsetRange offsetsOf(LogService service) throws IOException {
        var here = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0);
        try (LogServer server = LogServer.builder().serve(service).start(here);
                SingleServer connection =
                        new SingleServer(
                                Grpc.newChannelBuilder(
                                                "127.0.0.1:" + server.address().getPort(),
                                                InsecureChannelCredentials.create())
                                        .build())) {
            return connection.offsets();
        }
    }

    /// @param pastEnd how a linearizable read past the end fails
    private record Follower(RuntimeException pastEnd) implements CommitLog {

        @Override
        public LogRecord read(long offset, Consistency consistency, Deadline deadline) {
            throw consistency.equals(Consistency.LINEARIZABLE)
                    ? pastEnd
                    : new OffsetOutOfRangeException(offset, OWN);
        }

        @Override
        public OffsetRange offsets() {
            return OWN;
        }

        @Override
        public OffsetRange append(Batch batch, Deadline deadline) {
            throw new UnsupportedOperationException();
        }

        @Override
        public long offsetAt(Instant time) {
            throw new UnsupportedOperationException();
        }

        @Override
        public LogCursor follow(long offset) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close() {}
    }
}
