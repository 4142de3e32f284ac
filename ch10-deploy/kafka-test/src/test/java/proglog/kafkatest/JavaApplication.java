package proglog.kafkatest;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/// The [Application] on Java's client.
record JavaApplication(String servers, String name) implements Application {

    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final Duration POLL = Duration.ofMillis(50);
    private static final int MOST_RESTARTS = 20; // more than a seed has faults in one step

    Map<String, Object> settings(Map<String, Object> own) {
        Map<String, Object> all = new HashMap<>(own);
        all.put("bootstrap.servers", servers);
        all.put("client.id", name);
        all.put("retry.backoff.ms", 5);
        all.put("retry.backoff.max.ms", 50);
        all.put("reconnect.backoff.ms", 5);
        all.put("reconnect.backoff.max.ms", 50);
        all.put("metric.reporters", "");
        all.put("enable.metrics.push", false);
        return all;
    }

    KafkaProducer<String, String> producer(Map<String, Object> own) {
        return new KafkaProducer<>(settings(own), new StringSerializer(), new StringSerializer());
    }

    KafkaConsumer<String, String> consumer(String group, String protocol, Map<String, Object> own) {
        Map<String, Object> all = settings(own);
        all.put("group.id", group);
        all.put("group.protocol", protocol);
        all.put("enable.auto.commit", false);
        all.put("isolation.level", "read_committed");
        all.put("max.poll.records", 5);
        all.put("fetch.max.wait.ms", 50);
        all.putIfAbsent("auto.offset.reset", "earliest");
        if (protocol.equals("classic")) {
            all.put("heartbeat.interval.ms", 30);
            all.put("session.timeout.ms", 3000);
        }
        return new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer());
    }

    @Override
    public List<String> produce(String topic) throws InterruptedException {
        Map<String, Future<?>> sent = new LinkedHashMap<>();
        try (var producer = producer(Map.of("batch.size", 0, "linger.ms", 0))) {
            for (int number = 0; number < RECORDS; number++) {
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    String value = partition + ":" + number;
                    sent.put(
                            value,
                            producer.send(new ProducerRecord<>(topic, partition, "", value)));
                }
            }
        }
        List<String> results = new ArrayList<>();
        for (Map.Entry<String, Future<?>> one : sent.entrySet()) {
            try {
                one.getValue().get();
                results.add(one.getKey());
            } catch (ExecutionException failed) {
                results.add(one.getKey() + ":" + failed.getCause());
            }
        }
        return results;
    }

    @Override
    public List<String> consume(String topic, String group, String protocol, int count) {
        List<String> got = new ArrayList<>();
        restarting(() ->
                process(
                        topic,
                        consumer(group, protocol, Map.of()),
                        count,
                        consumer ->
                                records -> {
                                    records.forEach(
                                            one -> got.add(one.partition() + ":" + one.offset()));
                                    consumer.commitSync(records.nextOffsets());
                                }));
        return got;
    }

    @Override
    public void copy(String topic, String target, String protocol, int count) {
        restarting(() -> {
            try (var producer = producer(Map.of("transactional.id", target, "batch.size", 0))) {
                producer.initTransactions();
                process(
                        topic,
                        consumer(target, protocol, Map.of()),
                        count,
                        consumer ->
                                records -> {
                                    producer.beginTransaction();
                                    records.forEach(one ->
                                            producer.send(
                                                            new ProducerRecord<>(
                                                                    target,
                                                                    one.partition(),
                                                                    "",
                                                                    one.value()))
                                                    .isDone());
                                    producer.sendOffsetsToTransaction(
                                            records.nextOffsets(), consumer.groupMetadata());
                                    producer.commitTransaction();
                                });
            }
        });
    }

    private interface Work {
        Consumer<ConsumerRecords<String, String>> with(KafkaConsumer<String, String> consumer);
    }

    // The topic has no gaps, so its offsets count its records.
    private static void process(
            String topic, KafkaConsumer<String, String> consumer, int count, Work work) {
        Instant end = Instant.now().plus(PATIENCE);
        try {
            consumer.subscribe(List.of(topic));
            while (true) {
                assertThat(Instant.now()).as("the records are not all committed").isBefore(end);
                ConsumerRecords<String, String> records = consumer.poll(POLL);
                if (!records.isEmpty()) {
                    work.with(consumer).accept(records);
                } else if (committed(consumer) == count && !consumer.assignment().isEmpty()) {
                    return;
                }
            }
        } finally {
            consumer.close(CloseOptions.timeout(Duration.ofSeconds(2)));
        }
    }

    private static long committed(KafkaConsumer<String, String> consumer) {
        return consumer.committed(consumer.assignment()).values().stream()
                .filter(Objects::nonNull)
                .mapToLong(OffsetAndMetadata::offset)
                .sum();
    }

    private static void restarting(Runnable process) {
        for (int restarts = 0; ; restarts++) {
            try {
                process.run();
                return;
            } catch (KafkaException failure) {
                if (restarts == MOST_RESTARTS) {
                    throw failure;
                }
            }
        }
    }
}
