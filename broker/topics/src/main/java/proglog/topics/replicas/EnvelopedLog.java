package proglog.topics.replicas;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import proglog.Appender;
import proglog.Batch;
import proglog.Bytes;
import proglog.CommitLog;
import proglog.Consistency;
import proglog.Deadline;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.OffsetRange;
import proglog.grpc.cli.ShownRecord;
import proglog.loadbalance.Message;
import proglog.topics.partition.BatchHeader;
import proglog.topics.replicas.Replica.Values;

/// A log of envelopes as a client sees it: it wraps and unwraps plain values, and checks envelopes.
/// Thread-safe. It does not close `log`.
public record EnvelopedLog(CommitLog log, Values values) implements CommitLog {

    /// The envelope of what a client has sent. Only this node may give it a condition.
    static Bytes stored(Bytes sent, Values values) {
        if (values == Values.PLAIN) {
            return Message.of(sent).toEnvelope();
        }
        var _ = Message.ofEnvelope(sent);
        return BatchHeader.Codec.strip(sent);
    }

    private Batch stored(Batch batch) {
        List<Bytes> envelopes = new ArrayList<>(batch.size());
        for (Bytes sent : batch.values()) {
            envelopes.add(stored(sent, values));
        }
        return new Batch(envelopes, batch.sequence());
    }

    private LogRecord shown(LogRecord stored) {
        return values == Values.PLAIN
                ? new LogRecord(
                        stored.offset(),
                        stored.appendedAt(),
                        Message.ofEnvelope(stored.value()).value())
                : stored;
    }

    @Override
    public OffsetRange append(Batch batch, Deadline deadline) {
        return log.append(stored(batch), deadline);
    }

    @Override
    public Appender appender() {
        Appender appender = log.appender();
        return new Appender() {
            @Override
            public Begun begin(Batch batch, Deadline deadline) {
                return appender.begin(stored(batch), deadline);
            }

            // A larger batch takes the queue, which wraps it while the next one is read.
            @Override
            public Optional<Begun> tryBegin(Batch batch, Deadline deadline) {
                return batch.size() == 1
                        ? appender.tryBegin(stored(batch), deadline)
                        : Optional.empty();
            }
        };
    }

    @Override
    public LogRecord read(long offset, Consistency consistency, Deadline deadline) {
        return shown(log.read(offset, consistency, deadline));
    }

    @Override
    public OffsetRange offsets() {
        return log.offsets();
    }

    @Override
    public long offsetAt(Instant time) {
        return log.offsetAt(time);
    }

    @Override
    public LogCursor follow(long offset) {
        return log.follow(offset).map(this::shown);
    }

    @Override
    public void close() {}

    /// Decodes a record whose value is an envelope.
    public static ShownRecord opened(LogRecord envelope) {
        Message message = Message.ofEnvelope(envelope.value());
        return new ShownRecord(
                new LogRecord(envelope.offset(), envelope.appendedAt(), message.value()),
                message.key(),
                message.headers(),
                Message.timestampMillis(envelope.value()));
    }
}
