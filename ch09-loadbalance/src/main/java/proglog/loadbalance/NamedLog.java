package proglog.loadbalance;

import com.google.protobuf.UnsafeByteOperations;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import proglog.Consistency;
import proglog.Deadline;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.OutcomeUnknownException;
import proglog.logs.v1.AppendIfRequest;
import proglog.logs.v1.AppendIfResponse;
import proglog.logs.v1.LogsGrpc;

/// A log of a cluster that has a name, and whose records have keys and headers. It keeps every
/// promise of the default log, and ends with its [Proglog]. Thread-safe.
///
/// Reads get only the committed records of Kafka's transactions; see [#readCommitted] and
/// [#readUncommitted].
///
/// Once the log is deleted, its calls fail with a [proglog.grpc.LogReplacedException], also if the
/// name is in use again.
///
/// ```java
/// NamedLog orders = proglog.log("orders");
/// orders.append(Message.of("2 pencils").withKey("4711"));
/// try (var billing = orders.consumer("billing")) {
///     bill(billing.next().message());
///     billing.save();
/// }
/// ```
public final class NamedLog {

    static final long PAST_END = Long.MAX_VALUE - 1;

    private final PartitionPlaces places;
    private final LogCalls calls;
    private final Proglog envelopes;
    private final Proglog values;
    private final Function<PartitionChannel, Proglog> clients;
    private final Optional<NamedLog> committed; // empty if that is this one, which owns the other
    private Optional<NamedLog> uncommitted = Optional.empty(); // guarded by this
    private boolean isClosed; // guarded by this

    /// @param clients makes a client of the log behind a channel
    NamedLog(PartitionPlaces places, LogCalls calls, Function<PartitionChannel, Proglog> clients) {
        this(places, calls, clients, Optional.empty());
    }

    private NamedLog(
            PartitionPlaces places,
            LogCalls calls,
            Function<PartitionChannel, Proglog> clients,
            Optional<NamedLog> committed) {
        this.clients = clients;
        this.committed = committed;
        this.places = places;
        this.calls = calls;
        this.envelopes = clients.apply(new PartitionChannel(places, true, committed.isEmpty()));
        this.values = clients.apply(new PartitionChannel(places, false, committed.isEmpty()));
    }

    /// Its name.
    public String name() {
        return places.name();
    }

    long id() {
        return places.id();
    }

    /// Appends `message` and returns its offset.
    public long append(Message message) {
        return envelopes.log().append(message.toEnvelope());
    }

    /// Appends `messages` at consecutive offsets, all or none.
    public OffsetRange append(List<Message> messages) {
        return envelopes.log().append(messages.stream().map(Message::toEnvelope).toList());
    }

    /// Appends `messages` at the offsets from `end` on, or throws an [UnexpectedEndException] if
    /// the log ends elsewhere. Of all calls with one `end`, at most one succeeds.
    ///
    /// The end counts aborted and undecided records, as the offsets of [#readUncommitted] do. If
    /// only the markers of transactions follow `end`, the messages come after those.
    ///
    /// After an [OutcomeUnknownException] it is safe to call it again: if the first call has
    /// appended, the second one is rejected.
    public OffsetRange appendIfEndsAt(long end, List<Message> messages) {
        var request = AppendIfRequest.newBuilder().setEnd(end).setRequestId(calls.newRequestId());
        for (Message message : messages) {
            request.addValues(message.toEnvelope().shareWith(UnsafeByteOperations::unsafeWrap));
        }
        AtomicInteger attempts = new AtomicInteger();
        AppendIfResponse answer =
                calls.change(
                        envelopes.channel(),
                        LogsGrpc.getAppendIfMethod(),
                        () -> {
                            attempts.incrementAndGet();
                            return request.build();
                        });
        if (answer.getIsAppended()) {
            places.seen().add(answer.getEnd());
            return new OffsetRange(answer.getEnd() - messages.size(), answer.getEnd());
        }
        if (attempts.get() > 1 && end < answer.getFirst()) {
            throw new OutcomeUnknownException(
                    "a response was lost, and retention has deleted offset %s since"
                            .formatted(end));
        }
        throw new UnexpectedEndException(name(), end, answer.getEnd());
    }

    /// Reads the record at `offset`, also if another client has only just appended it.
    public StoredMessage read(long offset) {
        return StoredMessage.of(
                envelopes.log().read(offset, Consistency.LINEARIZABLE, Deadline.never()));
    }

    /// The offsets that can be read, with every record that was acknowledged before this call and
    /// that no transaction holds back.
    public OffsetRange offsets() {
        try {
            throw new IllegalStateException("a log has the record " + read(PAST_END));
        } catch (OffsetOutOfRangeException there) {
            return there.range();
        }
    }

    /// A producer with the default settings; the caller closes it.
    public MessageProducer producer() {
        return producer(ProducerConfig.defaults());
    }

    /// A producer; the caller closes it.
    public MessageProducer producer(ProducerConfig config) {
        return new MessageProducer(envelopes.producer(config));
    }

    /// A consumer that starts at `offset`; the caller closes it.
    public MessageConsumer consumer(long offset) {
        return new MessageConsumer(envelopes.consumer(offset));
    }

    /// A consumer that starts where this name saved its position last, or at the first record; the
    /// caller closes it.
    public MessageConsumer consumer(String name) {
        return new MessageConsumer(envelopes.consumer(name));
    }

    /// This log as Kafka's `isolation.level=read_committed` shows it, which is the default. The
    /// records of aborted transactions are gaps, and it ends with the last committed record before
    /// any open one.
    public NamedLog readCommitted() {
        return committed.orElse(this);
    }

    /// This log with the records of aborted and open transactions, too.
    public synchronized NamedLog readUncommitted() {
        if (committed.isEmpty() && uncommitted.isEmpty()) {
            uncommitted = Optional.of(new NamedLog(places, calls, clients, Optional.of(this)));
            uncommitted.filter(view -> isClosed).ifPresent(NamedLog::close);
        }
        return uncommitted.orElse(this);
    }

    private synchronized Optional<NamedLog> view() {
        return uncommitted;
    }

    /// This log for code that was written for the default one: records are their values alone.
    public Proglog values() {
        return values;
    }

    /// The same, but each value is a [Message#toEnvelope].
    public Proglog envelopes() {
        return envelopes;
    }

    /// Ends the threads that it has started for itself. It stays usable.
    void release() {
        envelopes.release();
        values.release();
        view().ifPresent(NamedLog::release);
    }

    void close() {
        synchronized (this) {
            isClosed = true;
        }
        envelopes.close();
        values.close();
        view().ifPresent(NamedLog::close);
    }
}
