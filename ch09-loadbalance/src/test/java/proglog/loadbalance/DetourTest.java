package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.InsecureChannelCredentials;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import proglog.Background;
import proglog.Batch;
import proglog.Bytes;
import proglog.CommitLog;
import proglog.Consistency;
import proglog.CorruptLogException;
import proglog.Deadline;
import proglog.InMemoryLog;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.grpc.RemoteLog;
import proglog.grpc.ServerInfo;

/// Readers move to a server that has what theirs does not give them.
final class DetourTest {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final List<ScriptedServer> servers = new ArrayList<>();

    @AfterEach
    void stop() {
        servers.forEach(ScriptedServer::close);
    }

    // The first log is the leader's.
    private Proglog connect(CommitLog... logs) {
        Stream.of(logs).map(ScriptedServer::start).forEach(servers::add);
        ServerInfo[] all =
                servers.stream()
                        .map(one -> one.equals(servers.getFirst()) ? one.leads() : one.follows())
                        .toArray(ServerInfo[]::new);
        servers.forEach(one -> one.say(1, all));
        return Proglog.connect(
                "proglog:///" + servers.getLast().address(), InsecureChannelCredentials.create());
    }

    private static CommitLog log(String... values) {
        CommitLog log = new InMemoryLog(InstantSource.fixed(Instant.EPOCH));
        Stream.of(values).map(Bytes::utf8).forEach(log::append);
        return log;
    }

    @Test
    @Tag("seconds")
    @Tag("long")
    void aConsumerLeavesServersThatStandStill() throws InterruptedException {
        try (Proglog client = connect(log("a", "b"), log("a"));
                Consumer blocking = client.consumer(0);
                Consumer polling = client.consumer(0)) {
            Background.until(() -> isOnTheFollower(client));
            assertThat(blocking.next().offset()).isZero();
            assertThat(polling.next().offset()).isZero();

            try (var next = Background.start(blocking::next)) {
                Background.until(polling::isReady);

                assertThat(polling.poll(Duration.ZERO).orElseThrow().offset()).isEqualTo(1);
                assertThat(next.result().value()).isEqualTo(Bytes.utf8("b"));
            }
        }
    }

    private static boolean isOnTheFollower(Proglog client) {
        return new RemoteLog(client.channel()).offsets().next() == 1;
    }

    @Test
    void aRecordThatIsDamagedOnTheFollowersComesFromTheLeader() throws InterruptedException {
        try (Proglog client = connect(log("a"), damaged(), damaged());
                Consumer consumer = client.consumer(0)) {
            assertThat(consumer.poll(PATIENCE).orElseThrow().value()).isEqualTo(Bytes.utf8("a"));
            for (int i = 0; i < 4; i++) {
                assertThat(client.log().read(0).value()).isEqualTo(Bytes.utf8("a"));
            }
        }
    }

    @Test
    void aRecordThatIsDamagedEverywhereFails() {
        try (Proglog client = connect(damaged(), damaged(), damaged());
                Consumer consumer = client.consumer(0)) {
            assertThatThrownBy(consumer::next).isInstanceOf(CorruptLogException.class);
            assertThatThrownBy(() -> client.log().read(0)).isInstanceOf(CorruptLogException.class);
        }
    }

    @Test
    void anotherThreadEndsAWaitByClosing() throws InterruptedException {
        try (Proglog client = connect(log())) {
            Consumer consumer = client.consumer(0);
            try (var next = Background.start(consumer::next)) {
                next.awaitBlockedIn(ResumingCursor.class);

                consumer.close();

                assertThat(next.failure()).isInstanceOf(LogUnavailableException.class);
            }
        }
    }

    private static CommitLog damaged() {
        return new Damaged(log("a"));
    }

    /// A log of which no record can be read.
    private record Damaged(CommitLog log) implements CommitLog {

        @Override
        public OffsetRange append(Batch batch, Deadline deadline) {
            return log.append(batch, deadline);
        }

        @Override
        public LogRecord read(long offset, Consistency consistency, Deadline deadline) {
            throw new CorruptLogException("a flipped bit");
        }

        @Override
        public OffsetRange offsets() {
            return log.offsets();
        }

        @Override
        public long offsetAt(Instant time) {
            return log.offsetAt(time);
        }

        @Override
        public LogCursor follow(long offset) {
            throw new CorruptLogException("a flipped bit");
        }

        @Override
        public void close() {
            log.close();
        }
    }
}
