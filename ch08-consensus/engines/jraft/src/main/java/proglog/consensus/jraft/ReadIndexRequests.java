package proglog.consensus.jraft;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.error.RaftError;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import proglog.LogUnavailableException;
import proglog.consensus.engine.PendingRequests;

/// Asks the leader for its commit index, which it gives after a majority has confirmed that it
/// still leads (section 6.4 of Raft's dissertation). Thread-safe.
final class ReadIndexRequests {

    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long ATTEMPT_MILLIS = 2_000;
    private static final Status NO_RESPONSE = new Status(RaftError.ETIMEDOUT, "no response");

    private static final long FIRST_PAUSE_MILLIS = 20;
    private static final long LONGEST_PAUSE_MILLIS = 200;

    private final NodeImpl node;
    private final PendingRequests pending;

    ReadIndexRequests(JRaftNode raft) {
        this.node = raft.node();
        this.pending = raft.pending();
    }

    /// Completes when this node has applied everything that is committed now. It retries for some
    /// seconds, since there is no response right after an election.
    CompletableFuture<Void> barrier() {
        AtomicReference<String> trouble = new AtomicReference<>(NO_RESPONSE.getErrorMsg());
        CompletableFuture<Void> result =
                pending.future(
                        TIMEOUT_NANOS,
                        () ->
                                new LogUnavailableException(
                                        "no majority confirmed the commit index within %s ms: %s"
                                                .formatted(
                                                        TimeUnit.NANOSECONDS.toMillis(
                                                                TIMEOUT_NANOS),
                                                        trouble.get())));
        ask(result, trouble, System.nanoTime());
        return result;
    }

    /// The pause before the next attempt of a barrier that has `waited` so long. It grows, because
    /// hundreds of replicas may wait for their elections, and their attempts would delay those.
    static long pauseMillis(Duration waited) {
        return Math.clamp(waited.toMillis() / 4, FIRST_PAUSE_MILLIS, LONGEST_PAUSE_MILLIS);
    }

    private void ask(
            CompletableFuture<Void> result, AtomicReference<String> trouble, long beganNanos) {
        if (result.isDone()) {
            return;
        }
        CompletableFuture<Status> response =
                new CompletableFuture<Status>()
                        .completeOnTimeout(NO_RESPONSE, ATTEMPT_MILLIS, TimeUnit.MILLISECONDS);
        var _ =
                response.thenAccept(status -> {
                    if (!status.isOk()) {
                        trouble.set(String.valueOf(status.getErrorMsg()));
                        long pause = pauseMillis(Duration.ofNanos(System.nanoTime() - beganNanos));
                        CompletableFuture.delayedExecutor(pause, TimeUnit.MILLISECONDS)
                                .execute(() -> ask(result, trouble, beganNanos));
                    }
                });
        try {
            send(
                    node,
                    status -> {
                        if (status.isOk()) {
                            result.complete(null); // even after the attempt has timed out
                        }
                        response.complete(status);
                    });
        } catch (IllegalStateException _) {
            result.completeExceptionally(LogUnavailableException.closed());
        }
    }

    /// Sends the commit index to all followers, if `node` leads: they hear it with the question
    /// whether it still leads.
    static void sendCommitIndex(NodeImpl node) {
        try {
            send(node, _ -> {});
        } catch (IllegalStateException _) {
            // the node stops; the next leader sends it
        }
    }

    private static void send(NodeImpl node, Consumer<Status> done) {
        node.readIndex(new byte[0], new UntimedClosure(done));
    }

    /// A callback without JRaft's timeout, whose timer would wake every millisecond.
    private static final class UntimedClosure extends ReadIndexClosure {

        private static final long NO_TIMER = -1;

        private final Consumer<Status> done;

        UntimedClosure(Consumer<Status> done) {
            super(NO_TIMER);
            this.done = done;
        }

        @Override
        public void run(Status status, long index, byte[] context) {
            done.accept(status);
        }
    }
}
