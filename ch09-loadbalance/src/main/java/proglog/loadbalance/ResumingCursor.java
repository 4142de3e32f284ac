package proglog.loadbalance;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongFunction;
import proglog.CommitLogException;
import proglog.Deadline;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.LogUnavailableException;
import proglog.grpc.LogReplacedException;
import proglog.grpc.NotPermittedException;

/// Reads from one server, and fails over to another when the connection is lost. Not thread-safe,
/// but any thread may close it.
final class ResumingCursor implements LogCursor {

    private final LongFunction<LogCursor> source;
    private final Attempts attempts;
    private long offset; // of the next record
    private volatile Optional<LogCursor> current = Optional.empty(); // written by the reader
    private Optional<LogRecord> ahead = Optional.empty();
    private volatile boolean isClosed; // only ever becomes true

    /// @param source opens a cursor at an offset without blocking
    ResumingCursor(LongFunction<LogCursor> source, Attempts attempts, long offset) {
        this.source = first -> adopt(source.apply(first));
        this.attempts = attempts;
        this.offset = offset;
    }

    // Either a concurrent close sees the new cursor, or this thread sees the close.
    private LogCursor adopt(LogCursor opened) {
        current = Optional.of(opened);
        if (isClosed) {
            opened.close();
        }
        return opened;
    }

    /// The offset of the record that [#next] returns next.
    long position() {
        return offset;
    }

    @Override
    public LogRecord next() throws InterruptedException {
        for (int tries = 0; ahead.isEmpty(); tries++) {
            try {
                ahead = Optional.of(cursor().next());
            } catch (NotPermittedException refused) {
                throw refused;
            } catch (LogUnavailableException lost) {
                leave();
                pauseAfter(lost, tries);
            }
        }
        LogRecord record = ahead.orElseThrow();
        ahead = Optional.empty();
        offset = record.offset() + 1;
        return record;
    }

    @Override
    public Optional<LogRecord> poll(Duration wait) throws InterruptedException {
        Deadline deadline = Deadline.after(wait);
        for (int tries = 0; !isReady(); tries++) {
            if (tries > 0 && deadline.hasPassed()) {
                return Optional.empty(); // no server has answered
            }
            try {
                ahead = cursor().poll(Duration.ofNanos(deadline.remainingNanos()));
                if (ahead.isEmpty()) {
                    return ahead;
                }
            } catch (NotPermittedException refused) {
                throw refused;
            } catch (LogUnavailableException lost) {
                leave();
                pauseAfter(lost, tries);
            }
        }
        return Optional.of(next());
    }

    private LogCursor cursor() {
        if (isClosed) {
            throw LogUnavailableException.closed();
        }
        LogCursor open = current.orElseGet(() -> source.apply(offset));
        current = Optional.of(open);
        return open;
    }

    private void pauseAfter(LogUnavailableException lost, int tries) throws InterruptedException {
        boolean mayMend = !isClosed && !(lost instanceof LogReplacedException);
        if (mayMend && attempts.pause(tries, Deadline.never())) {
            return;
        }
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        throw lost;
    }

    private void leave() {
        current.ifPresent(LogCursor::close);
        current = Optional.empty();
    }

    // An inner cursor whose server is gone is ready, because its next() fails at once. This cursor
    // would reconnect instead, and block.
    @Override
    public boolean isReady() {
        if (isClosed || ahead.isPresent()) {
            return true;
        }
        try {
            LogCursor open = cursor();
            if (open.isReady()) {
                ahead = Optional.of(open.next());
            }
            return ahead.isPresent();
        } catch (NotPermittedException | LogReplacedException refused) {
            return true;
        } catch (LogUnavailableException lost) {
            leave();
            return false;
        } catch (CommitLogException failure) {
            return true; // next() fails at once
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    @Override
    public void close() {
        isClosed = true;
        current.ifPresent(LogCursor::close);
    }
}
