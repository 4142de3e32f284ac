package proglog.torture;

import java.util.function.LongFunction;
import proglog.CommitLogException;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.OffsetOutOfRangeException;

/// A client that follows a log from the beginning, and compares each record with what others got.
/// After a failure it continues where it was, or with the first record that retention has left. For
/// one thread only.
final class TailingReader {

    private static final int RETRY_MILLIS = 100;

    private final String name;
    private final LongFunction<LogCursor> source;
    private final ClientContext context;
    private long next;

    /// @param source opens a cursor at an offset
    TailingReader(String name, LongFunction<LogCursor> source, ClientContext context) {
        this.name = name;
        this.source = source;
        this.context = context;
    }

    /// A reader that stays with the node of this number.
    static TailingReader ofNode(int node, ClientContext context) {
        return new TailingReader(
                "n" + node,
                offset -> {
                    context.connections().retry(node);
                    return context.connections().log(node).stream(offset);
                },
                context);
    }

    /// Reads until it is interrupted, and runs `advanced` after each record.
    void run(Runnable advanced) throws InterruptedException {
        while (context.pause(RETRY_MILLIS)) {
            try (LogCursor cursor = source.apply(next)) {
                while (!context.isOver()) {
                    LogRecord record = cursor.next();
                    context.observed().note(name, next, record);
                    next = record.offset() + 1;
                    advanced.run();
                }
            } catch (OffsetOutOfRangeException outside) {
                next = Math.max(next, outside.range().first());
            } catch (CommitLogException _) {
                // the node is down or sick, or has not caught up yet: try again
            }
        }
    }
}
