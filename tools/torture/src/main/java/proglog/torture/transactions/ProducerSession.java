package proglog.torture.transactions;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.serialization.StringSerializer;
import proglog.torture.transactions.Transaction.Outcome;

/// One of Kafka's producers, from its `initTransactions` until it is closed. It records each of its
/// transactions, and never commits one in which a call has failed. For one thread at a time.
final class ProducerSession implements AutoCloseable {

    /// The longest time for one call of the producer.
    static final Duration CALL = Duration.ofSeconds(15);

    private final KafkaProducer<String, String> producer;
    private final Incarnation incarnation;
    private final Recorder recorder;
    private boolean isUsable = true;

    /// The offsets that a transaction commits for a group. Immutable.
    record Offsets(Map<TopicPartition, OffsetAndMetadata> next, ConsumerGroupMetadata group) {}

    private ProducerSession(
            KafkaProducer<String, String> producer, Incarnation incarnation, Recorder recorder) {
        this.producer = producer;
        this.incarnation = incarnation;
        this.recorder = recorder;
    }

    /// Starts a producer, which fences the earlier ones with its id. Empty if that has failed.
    static Optional<ProducerSession> start(
            String transactionalId, Map<String, Object> settings, Recorder recorder) {
        Map<String, Object> own = new HashMap<>(settings);
        own.put("transactional.id", transactionalId);
        own.put("client.id", transactionalId);
        own.put("transaction.timeout.ms", (int) StableOffsets.TIMEOUT.toMillis());
        own.put("max.block.ms", CALL.toMillis());
        own.put("delivery.timeout.ms", (int) CALL.toMillis());
        var producer = new KafkaProducer<>(own, new StringSerializer(), new StringSerializer());
        try {
            producer.initTransactions();
            return Optional.of(
                    new ProducerSession(producer, recorder.initialized(transactionalId), recorder));
        } catch (KafkaException failure) {
            producer.close(Duration.ZERO);
            recorder.failed(transactionalId, failure);
            return Optional.empty();
        }
    }

    /// Whether the producer can begin another transaction.
    boolean isUsable() {
        return isUsable;
    }

    Open begin() {
        Open open = new Open(recorder.nextNumber());
        open.attempt(producer::beginTransaction);
        return open;
    }

    /// Stops the producer as a crash would: it aborts nothing.
    @Override
    public void close() {
        isUsable = false;
        producer.close(Duration.ZERO);
    }

    /// A transaction that has begun. The caller ends it with `commit`, `abort` or `abandon`.
    final class Open {

        private final long number;
        private final List<Write> writes = new ArrayList<>();
        private final List<Future<RecordMetadata>> sent = new ArrayList<>();
        private final Map<Integer, Long> acknowledged = new ConcurrentHashMap<>(); // by index
        private OptionalLong commitCalled = OptionalLong.empty();
        private boolean hasFailed;

        private Open(long number) {
            this.number = number;
        }

        /// Sends `more`, and does not wait for the acknowledgements.
        void send(List<Write> more) {
            for (Write write : more) {
                if (!hasFailed) {
                    attempt(() -> send(write));
                }
            }
        }

        private void send(Write write) {
            int index = writes.size();
            writes.add(write);
            TopicPartition to = write.partition();
            String value = new WriteId(number, index).toString();
            sent.add(
                    producer.send(
                            new ProducerRecord<>(to.topic(), to.partition(), value, value),
                            (stored, failure) -> {
                                if (failure == null && stored.hasOffset()) {
                                    acknowledged.put(index, stored.offset());
                                }
                            }));
        }

        // If another error keeps Kafka's producer from sending the offsets, it remembers them
        // beyond the abort, and sends them in its next transaction. No node can tell.
        void send(Offsets offsets) {
            if (!hasFailed) {
                attempt(() -> producer.sendOffsetsToTransaction(offsets.next(), offsets.group()));
                isUsable = isUsable && !hasFailed;
            }
        }

        /// Waits for the acknowledgements. The producer's own `flush` has no time limit.
        void flush() throws InterruptedException {
            try {
                for (Future<RecordMetadata> one : sent) {
                    var _ = one.get(CALL.toMillis(), TimeUnit.MILLISECONDS);
                }
            } catch (ExecutionException | TimeoutException failure) {
                fail(failure);
            }
        }

        /// Commits, or aborts if that or an earlier call has failed.
        Outcome commit() {
            if (!hasFailed) {
                commitCalled = OptionalLong.of(recorder.harness().now());
                if (attempt(producer::commitTransaction)) {
                    return end(Outcome.COMMITTED);
                }
            }
            return abort();
        }

        // After a commit with an unknown outcome, the producer must reject the abort.
        Outcome abort() {
            if (attempt(producer::abortTransaction)) {
                return end(Outcome.ABORTED);
            }
            isUsable = false;
            return end(commitCalled.isPresent() ? Outcome.UNKNOWN : Outcome.ABORTED);
        }

        /// Closes the producer, and leaves the transaction open.
        Outcome abandon() {
            close();
            return end(Outcome.ABORTED);
        }

        private boolean attempt(Runnable call) {
            try {
                call.run();
                return true;
            } catch (InterruptException interrupt) {
                throw interrupt;
            } catch (KafkaException | IllegalStateException failure) {
                fail(failure);
                return false;
            }
        }

        private void fail(Exception failure) {
            if (!hasFailed) {
                recorder.failed(
                        "transaction %s of %s".formatted(number, incarnation.transactionalId()),
                        failure);
            }
            hasFailed = true;
        }

        private Outcome end(Outcome outcome) {
            acknowledged.forEach(
                    (index, offset) -> writes.set(index, writes.get(index).acknowledgedAt(offset)));
            recorder.ended(new Transaction(number, incarnation, writes, commitCalled, outcome));
            return outcome;
        }
    }
}
