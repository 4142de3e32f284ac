package proglog.loadbalance;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import proglog.CommitLog;
import proglog.Consistency;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.OffsetOutOfRangeException;
import proglog.grpc.LogReplacedException;

/// Finds out whether a silent stream is at the end of the log, or on a server that stalls: it asks
/// the other servers in turn how far they are. For one thread only; it never waits.
final class StallWatch {

    /// The silence after which it asks.
    private static final Duration SILENCE = Duration.ofSeconds(2);

    /// The time that a server gets for a record which another one has.
    private static final Duration GRACE = Duration.ofSeconds(1);

    private final CommitLog log;
    private final Detour stream;
    private final Duration idle; // the time between two questions while no record comes
    private final Detour questions = new Detour();
    private Optional<CompletableFuture<Boolean>> question = Optional.empty();
    private Deadline due = Deadline.never(); // of the next question, or the end of the grace
    private long receivedBytes = -1; // when the silence began
    private boolean isBehind;
    private int stalls; // since the last record; more time after each, for the link may be slow

    /// @param log makes one attempt of each call
    /// @param stream the detour of the watched stream
    /// @param slack what an idle stream adds to the time between two questions
    StallWatch(CommitLog log, Detour stream, Duration slack) {
        this.idle = SILENCE.plus(slack);
        this.log = log;
        this.stream = stream;
    }

    /// There is a new stream.
    void restart() {
        receivedBytes = -1;
    }

    /// The reader has got a new record.
    void advanced() {
        stalls = 0;
    }

    /// The stream has not brought the record at `offset` yet. Fails with [LogUnavailableException]
    /// if its server stalls.
    ///
    /// @param wasRead whether the reader has had that record before, so that the log must have it
    void check(long offset, boolean wasRead) {
        if (receivedBytes != stream.receivedBytes() || !stream.hasServer()) {
            receivedBytes = stream.receivedBytes();
            question = Optional.empty();
            isBehind = false;
            due = Deadline.after(receivedBytes > 0 ? SILENCE : idle);
        } else if (question.isPresent()) {
            question.filter(CompletableFuture::isDone).ifPresent(this::answered);
        } else if (due.hasPassed() && isBehind) {
            stalls++;
            throw new LogUnavailableException(
                    "the server does not send offset %s, which another server has"
                            .formatted(offset));
        } else if (due.hasPassed()) {
            question = Optional.of(ask(offset, wasRead));
        }
    }

    private void answered(CompletableFuture<Boolean> answer) {
        question = Optional.empty();
        isBehind = Deadline.never().await(answer);
        due = Deadline.after(isBehind ? Backoff.doubled(GRACE, stalls) : idle);
    }

    private CompletableFuture<Boolean> ask(long offset, boolean wasRead) {
        questions.avoidServerOf(questions);
        if (!questions.hasOthers()) {
            questions.clear();
        }
        questions.avoidServerOf(stream);
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        Thread.ofVirtual()
                .name("stall-watch")
                .start(() -> {
                    try {
                        answer.complete(questions.call(() -> has(offset, wasRead)));
                    } catch (LogReplacedException replaced) {
                        answer.completeExceptionally(replaced);
                    } catch (RuntimeException noAnswer) {
                        answer.complete(false);
                    }
                });
        return answer;
    }

    private boolean has(long offset, boolean wasRead) {
        if (offset < log.offsets().next()) {
            return true;
        }
        if (wasRead) {
            requireStillThere(offset);
        }
        return false;
    }

    private void requireStillThere(long offset) {
        try {
            var unused = log.read(offset, Consistency.LINEARIZABLE, Deadline.after(SILENCE));
        } catch (OffsetOutOfRangeException outside) {
            if (offset >= outside.range().next()) {
                throw ConsumerStreams.replaced(offset, "is gone");
            }
        }
    }
}
