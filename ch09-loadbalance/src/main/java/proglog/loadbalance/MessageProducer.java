package proglog.loadbalance;

import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import proglog.OffsetRange;

/// A [Producer] of a [NamedLog], with the same promises. Thread-safe.
public final class MessageProducer implements AutoCloseable {

    private final Producer envelopes;

    MessageProducer(Producer envelopes) {
        this.envelopes = envelopes;
    }

    /// Appends `message`; the future completes with its offset. See [Producer#send].
    public CompletableFuture<Long> send(Message message) {
        return send(message, OptionalLong.empty());
    }

    CompletableFuture<Long> send(Message message, OptionalLong timestampMillis) {
        return envelopes.send(message.toEnvelope(timestampMillis));
    }

    /// Appends `messages` together, all or none. See [Producer#sendAll].
    public CompletableFuture<OffsetRange> sendAll(List<Message> messages) {
        return envelopes.sendAll(messages.stream().map(Message::toEnvelope).toList());
    }

    /// Waits until every earlier send has its result.
    public void flush() {
        envelopes.flush();
    }

    /// Takes no more sends, and waits as [#flush] does.
    @Override
    public void close() {
        envelopes.close();
    }
}
