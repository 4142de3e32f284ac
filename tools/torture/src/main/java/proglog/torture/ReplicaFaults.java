package proglog.torture;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.serialization.LongSerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import proglog.Bytes;
import proglog.Deadline;
import proglog.loadbalance.Message;
import proglog.loadbalance.MessageConsumer;
import proglog.loadbalance.NamedLog;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.LogInfo;
import proglog.torture.progress.Patience;
import proglog.torture.progress.Wait;

/// What an operator does to partitions under load, while no other fault runs. For many threads.
record ReplicaFaults(
        TortureCluster cluster,
        PartitionOperator operator,
        ClientContext context,
        ViolationLog violations) {

    private static final String IDEMPOTENT = "enable.idempotence=true";
    private static final short METADATA_VERSION = 9;
    private static final List<String> PRODUCERS =
            List.of(IDEMPOTENT, "enable.idempotence=false", "acks=0");
    private static final int CHANGES = 4;
    private static final Duration STEADY =
            Duration.ofSeconds(7); // a log's leader may change after 5
    private static final Duration SEND_PAUSE = Duration.ofMillis(5);
    private static final TopicPartition RECREATED = new TopicPartition("recreated", 0);

    /// Changes the retention of a topic several times, while Kafka's producers write to it.
    ///
    /// An election may lose or double the records of a producer without idempotence. The fault is
    /// then repeated, so that a change which itself causes elections still fails the run.
    void changeRetention(Fault fault) throws IOException, InterruptedException {
        List<Violation> inDoubt = new ArrayList<>();
        Wait wait = context.patience().begin();
        do {
            inDoubt.clear();
            operator.withLog(
                    "retention", STEADY, (log, _) -> inDoubt.addAll(changeRetention(log, fault)));
        } while (!inDoubt.isEmpty() && !wait.hasPassed());
        inDoubt.forEach(one ->
                violations.add(
                        one.promise(), one.evidence() + ", and each attempt had an election"));
    }

    // Returns the violations that an election may explain, and reports the others.
    private List<Violation> changeRetention(NamedLog log, Fault fault)
            throws IOException, InterruptedException {
        int epoch = leaderEpoch(log.name());
        Map<String, Object> settings = KafkaClients.settings(cluster, "root");
        AtomicBoolean isOver = new AtomicBoolean();
        Map<String, CompletableFuture<Long>> sent = new HashMap<>();
        try {
            for (String producer : PRODUCERS) {
                sent.put(
                        producer,
                        CompletableFuture.supplyAsync(
                                () -> produce(log.name(), settings, producer, isOver::get),
                                Thread.ofVirtual().name(producer)::start));
            }
            for (int days = 1; days <= CHANGES; days++) {
                long end = log.offsets().next();
                var _ =
                        context.patience()
                                .of(Patience.FAILOVER)
                                .await(() -> log.offsets().next() > end + 100);
                operator.retainFor(log.name(), days);
                Thread.sleep(fault.hold().dividedBy(CHANGES));
            }
        } finally {
            isOver.set(true);
        }
        long all = sent.values().stream().mapToLong(CompletableFuture::join).sum();
        // Records with acks=0 may still be on their way.
        var _ =
                context.patience()
                        .of(Patience.RESPONSE)
                        .await(
                                () -> log.offsets().next() >= all,
                                () -> List.of(log.offsets().next()));
        List<Message> stored = PartitionOperator.readAll(log, context.patience());
        boolean hadElection = leaderEpoch(log.name()) != epoch;
        List<Violation> inDoubt = new ArrayList<>();
        sent.forEach((producer, count) ->
                OperatorChecks.storedOnce(producer, count.join(), numbers(stored, producer))
                        .ifPresent(
                                hadElection && !producer.equals(IDEMPOTENT)
                                        ? inDoubt::add
                                        : violations::add));
        context.figures().raise("most records sent during changes of retention", all);
        context.figures().add("changes of retention with an election", hadElection ? 1 : 0);
        return inDoubt;
    }

    // The highest that any node knows.
    private int leaderEpoch(String topic) throws IOException {
        SSLContext tls = KafkaSocket.tls(KafkaClients.settings(cluster, "root"));
        var request = new MetadataRequest.Builder(List.of(topic), false).build(METADATA_VERSION);
        int epoch = -1;
        for (TortureNode node : cluster.voters()) {
            try (KafkaSocket socket = KafkaSocket.connect(node, tls)) {
                epoch =
                        ((MetadataResponse) socket.call(request))
                                .data().topics().stream()
                                        .flatMap(one -> one.partitions().stream())
                                        .mapToInt(partition -> partition.leaderEpoch())
                                        .reduce(epoch, Math::max);
            } catch (IOException failure) {
                context.history().note("%s tells no leader epoch: %s".formatted(node, failure));
            }
        }
        return epoch;
    }

    // Sends the numbers from 0 on, with its setting as their key. Returns how many.
    private static long produce(
            String topic, Map<String, Object> settings, String setting, BooleanSupplier isOver) {
        Map<String, Object> own = new HashMap<>(settings);
        own.put(setting.split("=")[0], setting.split("=")[1]);
        own.put("linger.ms", 0);
        own.remove("request.timeout.ms"); // a retry after a timeout would double a record
        try (var producer =
                new KafkaProducer<>(own, new StringSerializer(), new LongSerializer())) {
            long sent = 0;
            while (!isOver.getAsBoolean() && Deadline.never().pause(SEND_PAUSE)) {
                var _ = producer.send(new ProducerRecord<>(topic, setting, sent++));
            }
            return sent;
        }
    }

    private static List<Long> numbers(List<Message> stored, String key) {
        return stored.stream()
                .filter(message -> message.key().equals(Optional.of(Bytes.utf8(key))))
                .map(message -> message.value().asByteBuffer().getLong())
                .toList();
    }

    /// Deletes a log with a position and a commit while another client appends, and creates it
    /// again.
    void recreate() throws IOException, InterruptedException {
        String name = RECREATED.topic();
        Message message = Message.of("of the deleted log");
        try (Admin admin = Admin.create(KafkaClients.settings(cluster, "root"));
                Proglog other = operator.connect()) {
            NamedLog own = operator.create(name);
            NamedLog others = other.log(name);
            var _ = others.append(message);
            var _ = operator.savePosition(own);
            admin.alterConsumerGroupOffsets(name, Map.of(RECREATED, new OffsetAndMetadata(1)))
                    .all()
                    .get();
            var load =
                    CompletableFuture.supplyAsync(
                            () ->
                                    OperatorChecks.isReplaced(
                                            "another client",
                                            context.patience().begin(),
                                            () -> others.append(message)),
                            Thread.ofVirtual().name(name)::start);
            operator.delete(name);
            NamedLog fresh = operator.create(name);
            load.get().ifPresent(violations::add);
            for (NamedLog old : List.of(own, others)) {
                String handle =
                        old == own ? "the client that deleted it" : "another client, again,";
                OperatorChecks.isReplaced(
                                handle,
                                context.patience().of(Duration.ZERO).begin(),
                                () -> old.append(message))
                        .ifPresent(violations::add);
            }
            checkEmpty(fresh, admin);
        } catch (ExecutionException failure) {
            throw new IllegalStateException(failure.getCause());
        } finally {
            operator.delete(name);
        }
    }

    private void checkEmpty(NamedLog log, Admin admin)
            throws ExecutionException, InterruptedException {
        OffsetAndMetadata commit =
                admin.listConsumerGroupOffsets(log.name())
                        .partitionsToOffsetAndMetadata()
                        .get()
                        .get(RECREATED);
        try (MessageConsumer reader = log.consumer(PartitionOperator.READER)) {
            OperatorChecks.inheritsNothing(
                            log.offsets().next(),
                            reader.position(),
                            Optional.ofNullable(commit).map(OffsetAndMetadata::offset))
                    .ifPresent(violations::add);
        }
    }

    /// Moves all replicas away from the node that leads Kafka's first partition.
    void emptyNode() throws InterruptedException {
        String from = settled().getLeader();
        List<Long> moved = new ArrayList<>();
        for (LogInfo log : operator.list()) {
            try {
                moved.add(
                        operator.client()
                                .logs()
                                .move(log.getName(), from, Optional.empty())
                                .getId());
            } catch (IllegalArgumentException _) {
                // its writer has deleted it
            }
        }
        context.history().note("all replicas leave " + from);
        expect(
                "a move ends",
                log ->
                        !moved.contains(log.getId())
                                || !PartitionOperator.nodes(log).contains(from));
    }

    /// Moves a replica of Kafka's first partition, kills the node that is to get it, and takes the
    /// move back. The partition must get its former replicas while that node is down.
    void takeMoveBack(Random random) throws IOException, InterruptedException {
        List<String> before = PartitionOperator.nodes(settled());
        String from = before.get(random.nextInt(before.size()));
        List<TortureNode> free =
                cluster.voters().stream().filter(node -> !before.contains(node.name())).toList();
        TortureNode to = free.get(random.nextInt(free.size()));
        var _ = operator.client().logs().move(KafkaClients.NAME, from, Optional.of(to.name()));
        context.sickness().begins(to.name());
        to.takeDown();
        try {
            context.history().note("the move from %s to %s is taken back".formatted(from, to));
            var _ = operator.client().logs().move(KafkaClients.NAME, to.name(), Optional.of(from));
            expect(
                    "a move can be taken back",
                    log ->
                            !log.getName().equals(KafkaClients.NAME)
                                    || (PartitionOperator.isWhole(log)
                                            && PartitionOperator.nodes(log).equals(before)));
        } finally {
            to.bringUp();
        }
    }

    // A move may have begun just before the fault.
    private LogInfo settled() throws InterruptedException {
        expect("a move ends", PartitionOperator::isWhole);
        return operator.client().logs().describe(KafkaClients.NAME);
    }

    private void expect(String promise, Predicate<LogInfo> ofEachLog) throws InterruptedException {
        operator.await(all -> !all.isEmpty() && all.stream().allMatch(ofEachLog))
                .ifPresent(logs -> violations.add(promise, logs));
    }
}
