package proglog.clients;

import java.lang.reflect.Field;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;

/// Uses Kafka's producer as Flink's sink does, through its private fields. One producer takes one
/// transactional id after the other, and commits transactions that another process has begun. For
/// one thread only.
final class FlinkProducer implements AutoCloseable {

    private final KafkaProducer<String, String> producer;
    private final Object manager;

    FlinkProducer(Properties settings) throws ReflectiveOperationException {
        // The timeout is Flink's default, which Kafka rejects unless its operator allows it.
        settings.putAll(
                Map.of("transactional.id", "none yet", "transaction.timeout.ms", "3600000"));
        producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        manager = field(producer, "transactionManager").get(producer);
    }

    /// The ids that Flink's strategy `LISTING` finds.
    static List<String> listOngoing(Admin admin, TopicPartition partition) throws Exception {
        List<Long> producers =
                admin
                        .describeProducers(List.of(partition))
                        .partitionResult(partition)
                        .get()
                        .activeProducers()
                        .stream()
                        .map(ProducerState::producerId)
                        .toList();
        var filter =
                new ListTransactionsOptions()
                        .filterProducerIds(producers)
                        .filterStates(List.of(TransactionState.ONGOING));
        return admin.listTransactions(filter).all().get().stream()
                .map(TransactionListing::transactionalId)
                .toList();
    }

    /// Aborts the transaction of `id`, and returns the new epoch. The strategy `PROBING` tries one
    /// id after the other, until the epoch is 0.
    short probe(String id) throws ReflectiveOperationException {
        take(id, "UNINITIALIZED");
        producer.initTransactions();
        return field(producerIdAndEpoch(), "epoch").getShort(producerIdAndEpoch());
    }

    /// Writes `value` to the topic `flink` in a transaction of `id`, which stays open.
    void precommit(String id, String value) throws Exception {
        var _ = probe(id);
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("flink", value)).get();
    }

    /// What a checkpoint stores of a transaction, besides its id.
    Object producerIdAndEpoch() throws ReflectiveOperationException {
        return field(manager, "producerIdAndEpoch").get(manager);
    }

    /// Continues a transaction without `InitProducerId`, which would abort it.
    void resume(String id, Object producerIdAndEpoch) throws ReflectiveOperationException {
        synchronized (manager) {
            field(manager, "producerIdAndEpoch").set(manager, producerIdAndEpoch);
            field(manager, "transactionStarted").set(manager, true);
            take(id, "IN_TRANSACTION");
        }
    }

    void commitTransaction() {
        producer.commitTransaction();
    }

    private void take(String id, String state) throws ReflectiveOperationException {
        Field current = field(manager, "currentState");
        synchronized (manager) {
            field(manager, "transactionalId").set(manager, id);
            current.set(
                    manager,
                    Stream.of(current.getType().getEnumConstants())
                            .filter(one -> one.toString().equals(state))
                            .findAny()
                            .orElseThrow());
        }
    }

    private static Field field(Object owner, String name) throws NoSuchFieldException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    /// Leaves an open transaction open, as a crash does.
    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}
