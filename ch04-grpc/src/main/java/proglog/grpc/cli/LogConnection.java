package proglog.grpc.cli;

import io.grpc.Channel;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import proglog.Bytes;
import proglog.CommitLog;
import proglog.OffsetRange;

/// What the commands `produce`, `consume`, `offsets` and `health` call: one server, or from chapter
/// 10 on a cluster. Thread-safe.
public interface LogConnection extends AutoCloseable {

    /// The options of a command that say what it connects to; a mixin for picocli.
    interface Options {
        /// Opens a connection, which the caller closes.
        LogConnection connect() throws IOException;

        /// What ends the key in each line that `produce` reads; empty if lines are plain values.
        default Optional<Bytes> keyDelimiter() {
            return Optional.empty();
        }

        /// Whether each line that `produce` reads is a record in JSON.
        default boolean readsJson() {
            return false;
        }
    }

    /// The result of a request.
    ///
    /// @param partition empty unless the request was sent to a topic
    /// @param offsets empty for a line of the input that holds no record
    record Appended(OptionalInt partition, OffsetRange offsets) {

        /// The result of `request` to a single log.
        public static CompletableFuture<Appended> by(CompletableFuture<OffsetRange> request) {
            return request.thenApply(offsets -> new Appended(OptionalInt.empty(), offsets));
        }
    }

    /// Appends values without waiting for each response. Not thread-safe.
    interface Sender {
        /// Sends `values` in one request or several, and returns the offsets of each request.
        /// Blocks while too much is on its way.
        List<CompletableFuture<OffsetRange>> send(List<Bytes> values) throws InterruptedException;

        /// The same, with the partition of each request.
        default List<CompletableFuture<Appended>> append(List<Bytes> values)
                throws InterruptedException {
            return send(values).stream().map(Appended::by).toList();
        }

        /// No value follows.
        default void finish() {}
    }

    /// The channel, for calls of other services.
    Channel channel();

    /// The log at the other end.
    CommitLog log();

    /// The readable offsets, with every record that was acknowledged before this call.
    OffsetRange offsets();

    /// A sender, which ends with this connection.
    Sender sender();

    @Override
    void close();
}
