package proglog.loadbalance;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import proglog.CommitLogException;
import proglog.Consistency;
import proglog.CorruptLogException;
import proglog.Deadline;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.LogUnavailableException;
import proglog.grpc.LogReplacedException;
import proglog.grpc.NotPermittedException;
import proglog.grpc.RemoteLog;

/// Opens the streams of one [ResumingCursor], and decides which of their failures another server
/// may fix: those reach the cursor as a plain [LogUnavailableException]. Not thread-safe.
///
/// A later stream begins with the record that was read last. If that is not the same any more, the
/// log has lost records and given their offsets to others, even if its id does not say so. A
/// consumer that waits for its first record looks up the one before its start instead.
final class ConsumerStreams {

    /// Certificates are replaced one file after the other, so a short rejection is no lasting one.
    static final Duration REFUSAL_PATIENCE = Duration.ofSeconds(10);

    private static final Duration LOOK_UP = Duration.ofSeconds(10);
    private static final Duration CHECK_PERIOD = Duration.ofMillis(500);

    private final RemoteLog log;
    private final Duration refusalPatience;
    private final Detour detour = new Detour();
    private final StallWatch stalls;
    private @Nullable Instant lastTime; // of the record before the next one; null if not known
    private boolean needsStart = true; // until it has a record, or a stream has reread one
    private volatile Optional<Instant> beforeStart = Optional.empty();
    private Optional<Deadline> refusedUntil = Optional.empty(); // while TLS is rejected

    ConsumerStreams(RemoteLog log) {
        this(log, REFUSAL_PATIENCE);
    }

    ConsumerStreams(RemoteLog log, Duration refusalPatience) {
        this(log, refusalPatience, Duration.ZERO);
    }

    /// @param slack see [StallWatch]
    ConsumerStreams(RemoteLog log, Duration refusalPatience, Duration slack) {
        this.log = log;
        this.refusalPatience = refusalPatience;
        this.stalls = new StallWatch(log, detour, slack);
    }

    /// A stream from `offset` on, which follows the last record of the stream before. Never blocks.
    LogCursor open(long offset) {
        if (needsStart && beforeStart.isPresent()) {
            needsStart = false;
            lastTime = beforeStart.get();
        }
        boolean rereads = lastTime != null;
        long first = rereads ? offset - 1 : offset;
        stalls.restart();
        return new CheckedStream(detour.call(() -> log.stream(first)), first, rereads);
    }

    /// When the record before the first stream's offset was appended, if that is known.
    Optional<Instant> beforeStart() {
        return beforeStart;
    }

    // On a thread of its own, for the reader may not want to wait.
    private void lookUp(long offset) {
        Thread.ofVirtual()
                .name("consumer-start")
                .start(() -> {
                    try {
                        Deadline deadline = Deadline.after(LOOK_UP);
                        Instant time =
                                log.read(offset, Consistency.LINEARIZABLE, deadline).appendedAt();
                        beforeStart = Optional.of(beforeStart.orElse(time));
                    } catch (RuntimeException noRecord) {
                        // The next stream tries again.
                    }
                });
    }

    /// The failure of a consumer whose last record, at `offset`, is not in the log any more.
    static LogReplacedException replaced(long offset, String how) {
        return new LogReplacedException(
                ("the record at offset %s, which this consumer has read, %s: the"
                                + " cluster was restored, recovered or recreated; restart the"
                                + " consumer")
                        .formatted(offset, how));
    }

    private CommitLogException judge(CommitLogException failure, boolean isRereading) {
        if (TlsRejection.isIn(failure)) {
            return refused(failure);
        }
        refusedUntil = Optional.empty();
        if (isRereading && !(failure instanceof LogUnavailableException)) {
            lastTime = null; // deleted or corrupt, and the reader does not need it
            return new LogUnavailableException("the last record cannot be read again", failure);
        }
        detour.avoidServerOf(detour);
        return failure instanceof CorruptLogException && detour.hasOthers()
                ? new LogUnavailableException(String.valueOf(failure.getMessage()), failure)
                : failure;
    }

    private CommitLogException refused(CommitLogException failure) {
        Deadline until = refusedUntil.orElseGet(() -> Deadline.after(refusalPatience));
        refusedUntil = Optional.of(until);
        return until.hasPassed()
                ? new NotPermittedException(
                        "a certificate is not accepted; check whether it has expired, and which"
                                + " CA signed it: "
                                + failure.getMessage(),
                        failure)
                : failure;
    }

    /// One stream. Once it has failed, it fails the same way again.
    private final class CheckedStream implements LogCursor {

        private final LogCursor stream;
        private long offset; // of the stream's next record
        private boolean isRereading;
        private boolean hasAdvanced;
        private boolean hasLookedUp;
        private @Nullable LogRecord ahead;
        private @Nullable CommitLogException failure;

        CheckedStream(LogCursor stream, long offset, boolean isRereading) {
            this.stream = stream;
            this.offset = offset;
            this.isRereading = isRereading;
        }

        @Override
        public LogRecord next() throws InterruptedException {
            while (ahead == null) {
                if (failure != null) {
                    throw failure;
                }
                fetch(CHECK_PERIOD);
            }
            LogRecord record = ahead;
            ahead = null;
            lastTime = record.appendedAt();
            needsStart = false;
            if (!hasAdvanced) {
                hasAdvanced = true;
                stalls.advanced();
                detour.clear();
            }
            return record;
        }

        @Override
        public Optional<LogRecord> poll(Duration wait) throws InterruptedException {
            Deadline deadline = Deadline.after(wait);
            while (!isReady()) {
                if (deadline.hasPassed()) {
                    return Optional.empty();
                }
                fetch(Duration.ofNanos(deadline.atMost(CHECK_PERIOD).remainingNanos()));
            }
            return Optional.of(next());
        }

        @Override
        public boolean isReady() {
            try {
                if (ahead == null && failure == null) {
                    fetch(Duration.ZERO);
                }
                return ahead != null || failure != null;
            } catch (InterruptedException interrupt) {
                Thread.currentThread().interrupt();
                return true; // next fails at once
            }
        }

        private void fetch(Duration wait) throws InterruptedException {
            try {
                Optional<LogRecord> next = stream.poll(wait);
                if (next.isPresent()) {
                    take(next.get());
                } else {
                    if (needsStart && offset > 0 && !hasLookedUp) {
                        hasLookedUp = true;
                        lookUp(offset - 1);
                    }
                    stalls.check(offset, isRereading);
                }
            } catch (CommitLogException ended) {
                failure = judge(ended, isRereading);
            }
        }

        private void take(LogRecord record) {
            boolean isAfterGap = record.offset() > offset;
            offset = record.offset() + 1;
            if (!isRereading || isAfterGap) { // compaction may have removed the record to reread
                ahead = record;
            } else if (!record.appendedAt().equals(lastTime)) {
                throw replaced(record.offset(), "has changed");
            }
            isRereading = false;
        }

        @Override
        public void close() {
            stream.close();
        }
    }
}
