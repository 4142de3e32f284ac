package proglog.loadbalance;

import java.time.Duration;
import java.util.Optional;

/// A [Consumer] of a [NamedLog], with the same promises. Not thread-safe, but any thread may close
/// it.
public final class MessageConsumer implements AutoCloseable {

    private final Consumer envelopes;

    MessageConsumer(Consumer envelopes) {
        this.envelopes = envelopes;
    }

    /// Returns the next record. At the end of the log it waits until one is appended.
    public StoredMessage next() throws InterruptedException {
        return StoredMessage.of(envelopes.next());
    }

    /// Returns the next record; empty if none has come within `wait`.
    public Optional<StoredMessage> poll(Duration wait) throws InterruptedException {
        return envelopes.poll(wait).map(StoredMessage::of);
    }

    /// The offset of the record that [#next] returns next.
    public long position() {
        return envelopes.position();
    }

    /// Commits [#position] under this consumer's name; returns when a majority has it.
    public void save() {
        envelopes.save();
    }

    @Override
    public void close() {
        envelopes.close();
    }
}
