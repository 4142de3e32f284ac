package proglog.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static proglog.consensus.Commands.batch;
import static proglog.consensus.Commands.command;
import static proglog.consensus.Commands.numbered;

import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.Bytes;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.OutcomeUnknownException;
import proglog.ProducerForgottenException;
import proglog.grpc.LogServer;
import proglog.grpc.LogService;
import proglog.grpc.RemoteLog;

/// Appends that a follower forwards to the leader. The node `a` is called, `b` leads.
final class ForwardingTest {

    private static TestCertificates certificates;
    private ScriptedNode a;
    private ScriptedNode b;

    @BeforeAll
    static void certificates(@TempDir Path folder) {
        certificates = TestCertificates.make(folder);
    }

    @BeforeEach
    void start() throws IOException {
        a = ScriptedNode.start(certificates, "a", Duration.ofSeconds(5));
        b = ScriptedNode.start(certificates, "b");
        b.consensus().lead(4);
        a.consensus().follow(4, Optional.of(b.address()));
    }

    @AfterEach
    void stop() {
        a.close();
        b.close();
    }

    @Test
    void theNextReadWaitsForTheRecord() throws InterruptedException {
        b.consensus().commitAtOnce();
        assertThat(a.log().append(Bytes.utf8("x"))).isZero();
        try (var read = Background.start(() -> a.log().read(0));
                var offsets = Background.start(() -> a.log().offsets())) {
            read.awaitBlocked();
            offsets.awaitBlocked();

            a.consensus().receive(4, b.consensus().log().peek(1).command());
            a.consensus().commit();

            assertThat(read.result()).isEqualTo(b.log().read(0));
            assertThat(offsets.result()).isEqualTo(new OffsetRange(0, 1));
        }
    }

    @Test
    @Tag("seconds")
    void readsDoNotWaitForeverIfThisNodeLags() {
        b.consensus().commitAtOnce();

        assertThat(a.log().append(Bytes.utf8("x"))).isZero();

        assertThat(a.log().offsets()).isEqualTo(new OffsetRange(0, 0));
    }

    @Test
    void goesToTheNextLeaderWhenTheFirstHasStoppedLeading() throws InterruptedException {
        b.consensus().follow(5, Optional.empty());
        try (var append = Background.start(() -> a.log().append(Bytes.utf8("x")))) {
            append.awaitBlocked();

            a.consensus().commitAtOnce();
            a.consensus().lead(5);

            assertThat(append.result()).isZero();
            assertThat(b.log().offsets()).isEqualTo(new OffsetRange(0, 0));
        }
    }

    @Test
    void neverCallsABatchForgottenThatMayBeStored() throws InterruptedException {
        OutcomeUnknownException unknown = new OutcomeUnknownException("who knows");
        b.consensus().refuseNext(unknown);
        b.consensus().refuseNext(new ProducerForgottenException("who is that"));

        try (var append =
                Background.start(() -> a.log().append(numbered(1, "x"), Deadline.never()))) {
            Background.until(() -> b.consensus().refusalsLeft() == 1);
            b.consensus().lead(5); // a leader proposes a batch once in a term

            assertThat(append.failure()).isExactlyInstanceOf(OutcomeUnknownException.class);
        }
    }

    @Test
    void forwardsNothingTwice() throws InterruptedException {
        b.consensus().follow(5, Optional.of(a.address())); // each believes that the other one leads

        // If the deadline ends an attempt, its outcome is unknown.
        Background.until(() ->
                catchThrowable(() ->
                        a.log().append(batch("x"), Deadline.after(Duration.ofMillis(300))))
                                instanceof LogUnavailableException refusal
                        && "b is not the leader; the leader is a at a:2"
                                .equals(refusal.getMessage()));
    }

    @Test
    void waitsForASlowLeaderWhileThereIsNoOther() throws InterruptedException {
        try (var append =
                Background.start(() -> a.log().append(numbered(1, "x"), Deadline.never()))) {
            Background.until(() -> b.consensus().pending() == 1);
            a.consensus().follow(5, Optional.empty()); // no second attempt can succeed now

            b.consensus().commit();

            assertThat(append.result()).isEqualTo(new OffsetRange(0, 1));
        }
    }

    @Test
    void leavesAHangingLeaderForTheNextOne() throws InterruptedException {
        try (var append =
                Background.start(() -> a.log().append(numbered(1, "x"), Deadline.never()))) {
            Background.until(() -> b.consensus().pending() == 1); // and never answers

            a.consensus().commitAtOnce();
            a.consensus().lead(5);

            assertThat(append.result()).isEqualTo(new OffsetRange(0, 1));
        }
    }

    @Test
    @Tag("seconds")
    void reportsAnUnknownOutcomeWhenTheLeaderDies() throws InterruptedException {
        try (var append = Background.start(() -> a.log().append(Bytes.utf8("x")))) {
            Background.until(() -> b.consensus().pending() == 1);

            b.network().close();

            assertThat(append.failure()).isInstanceOf(OutcomeUnknownException.class);
        }
    }

    @Test
    void reportsThatNothingHappenedWhenTheConnectionIsRefused() {
        b.close();
        Deadline soon = Deadline.after(Duration.ofMillis(300));

        assertThatThrownBy(() -> a.log().append(batch("x"), soon))
                .isInstanceOf(LogUnavailableException.class);
    }

    @Test
    void theTrailersNameTheLeader() throws IOException {
        b.consensus().commitAtOnce();

        assertThat(trailersOfAnAppendAt(b)).isEqualTo("b in term 4");
    }

    @Test
    void theTrailersNameTheLeaderOfAForwardedAppend() throws IOException {
        b.consensus().commitAtOnce();
        a.consensus().receive(4, command(batch("x"), 0)); // the same, here before the answer
        a.consensus().commit();

        assertThat(trailersOfAnAppendAt(a)).isEqualTo("b in term 4");
    }

    // The trailers that a client gets.
    private static String trailersOfAnAppendAt(ScriptedNode node) throws IOException {
        AtomicReference<Metadata> headers = new AtomicReference<>(new Metadata());
        AtomicReference<Metadata> trailers = new AtomicReference<>(new Metadata());
        try (LogServer server =
                LogServer.builder()
                        .intercept(new AcknowledgementTrailers())
                        .serve(new LogService(node.log()))
                        .start(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0))) {
            ManagedChannel channel =
                    NettyChannelBuilder.forAddress(server.address())
                            .usePlaintext()
                            .intercept(
                                    MetadataUtils.newCaptureMetadataInterceptor(headers, trailers))
                            .build();
            try {
                Deadline soon = Deadline.after(Duration.ofSeconds(2));
                var _ = new RemoteLog(channel).append(batch("x"), soon);
            } finally {
                channel.shutdownNow();
            }
        }
        Metadata heard = Objects.requireNonNull(trailers.get());
        return heard.get(key("proglog-leader")) + " in term " + heard.get(key("proglog-term"));
    }

    private static Metadata.Key<String> key(String name) {
        return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
    }
}
