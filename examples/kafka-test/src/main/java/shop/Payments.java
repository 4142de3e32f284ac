package shop;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.StringDeserializer;

/// Charges the price of each purchase, on a thread of its own. A record has the purchase's id as
/// its key, and the price as its value. This class has a mistake, which `-Dproglog.faults` shows.
final class Payments implements AutoCloseable {

    private final Map<String, Integer> charges = new ConcurrentHashMap<>();
    private final KafkaConsumer<String, String> consumer;
    private final Thread thread = new Thread(this::run, "payments");

    private Payments(String servers) {
        Map<String, Object> settings = new HashMap<>();
        settings.put("bootstrap.servers", servers);
        settings.put("client.id", "payments");
        settings.put("group.id", "payments");
        settings.put("auto.offset.reset", "earliest");
        settings.put("enable.auto.commit", false);
        consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    static Payments start(String servers) {
        Payments payments = new Payments(servers);
        payments.thread.start();
        return payments;
    }

    private void run() {
        try (consumer) {
            consumer.subscribe(List.of("purchases"));
            while (true) {
                chargeNextPurchases();
            }
        } catch (WakeupException closed) {
            // That is the usual end.
        }
    }

    private void chargeNextPurchases() {
        ConsumerRecords<String, String> purchases = consumer.poll(Duration.ofSeconds(1));
        for (ConsumerRecord<String, String> purchase : purchases) {
            charges.merge(purchase.key(), Integer.valueOf(purchase.value()), Integer::sum);
        }
        try {
            consumer.commitSync();
        } catch (CommitFailedException | RebalanceInProgressException rejected) {
            // The next poll joins the group again.
        }
    }

    int total() {
        return charges.values().stream().mapToInt(Integer::intValue).sum();
    }

    @Override
    public void close() {
        consumer.wakeup();
        try {
            thread.join(30_000);
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
        }
    }
}
