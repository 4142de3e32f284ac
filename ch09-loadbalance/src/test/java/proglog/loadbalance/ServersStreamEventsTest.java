package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import proglog.Background;
import proglog.cluster.v1.WatchServersResponse;
import proglog.consensus.ScriptedConsensus;

/// What wakes the thread of a [ServersStream], and what ends it. The test is gRPC.
final class ServersStreamEventsTest {
    private final ScriptedConsensus<Integer> consensus =
            ScriptedConsensus.of(ScriptedConsensus.SELF);
    private final Events call = new Events();

    @BeforeEach
    void start() {
        ServersStream.start(consensus, call);
        Background.until(() -> call.pump.filter(Events::isWaiting).isPresent());
    }

    @Test
    void endsWhenTheClientCancels() {
        call.onCancel.run();

        Background.until(() -> consensus.watchers() == 0);
    }

    @Test
    void endsWhenTheServerCloses() {
        call.onClose.run();

        Background.until(() -> consensus.watchers() == 0);
    }

    @Test
    void sendsOnceTheClientIsReadyAndReportsAFailureToDoSo() {
        call.isReady = true;
        call.onReady.run();

        Background.until(call.failure::isDone);
        assertThat(Status.fromThrowable(call.failure.join()).getCause()).hasMessage("cannot send");
    }

    /// A call that can send nothing.
    private static final class Events extends ServerCallStreamObserver<WatchServersResponse> {
        final CompletableFuture<Throwable> failure = new CompletableFuture<>();
        volatile Optional<Thread> pump = Optional.empty();
        volatile boolean isReady;
        Runnable onReady = () -> {};
        Runnable onCancel = () -> {};
        Runnable onClose = () -> {};

        static boolean isWaiting(Thread thread) {
            return thread.getState() == Thread.State.WAITING;
        }

        @Override
        public boolean isReady() {
            pump = Optional.of(Thread.currentThread());
            return isReady;
        }

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public void setOnReadyHandler(Runnable handler) {
            onReady = handler;
        }

        @Override
        public void setOnCancelHandler(Runnable handler) {
            onCancel = handler;
        }

        @Override
        public void setOnCloseHandler(Runnable handler) {
            onClose = handler;
        }

        @Override
        public void onNext(WatchServersResponse response) {
            throw new IllegalStateException("cannot send");
        }

        @Override
        public void onError(Throwable why) {
            failure.complete(why);
        }

        @Override
        public void onCompleted() {}

        @Override
        public void setCompression(String compression) {}

        @Override
        public void disableAutoInboundFlowControl() {}

        @Override
        public void request(int count) {}

        @Override
        public void setMessageCompression(boolean isEnabled) {}
    }
}
