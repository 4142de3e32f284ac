package proglog.torture;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import javax.net.ssl.SSLContext;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import proglog.Bytes;
import proglog.Deadline;
import proglog.loadbalance.Message;
import proglog.loadbalance.NamedLog;
import proglog.loadbalance.Proglog;
import proglog.torture.progress.Patience;

/// Faults of clients, while the nodes are well and no other fault runs. For many threads.
record ClientFaults(
        TortureCluster cluster,
        PartitionOperator operator,
        ClientContext context,
        ViolationLog violations) {

    private static final String GOES_ON = "a client that is cut off from a leader goes on";
    private static final String NO_STALL = "a stalled client stalls no other";
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final int ROUNDS = 10; // at least
    private static final int CONNECTIONS = 8; // for each way to stall
    private static final int MEBIBYTE = 1 << 20;
    private static final int RECORD_BYTES =
            10_000; // too large for a node to exempt it from waiting

    /// Drops all packets between the clients and the leader of the default log.
    void cutOffFrom(TortureNode leader, Fault fault) throws IOException, InterruptedException {
        operator.withLog("cut", Duration.ZERO, (log, _) -> cutOff(leader, log, fault));
    }

    /// The same with the leader of a partition.
    void cutOffFromNamedLog(Fault fault) throws IOException, InterruptedException {
        operator.withLog("cut", Duration.ZERO, (log, leader) -> cutOff(leader, log, fault));
    }

    // A short cut would hide a client that only waits for its end.
    private void cutOff(TortureNode node, NamedLog log, Fault fault)
            throws IOException, InterruptedException {
        Message message = Message.of("cut off");
        var _ = log.append(message);
        context.sickness().begins(node.name());
        context.history().note("the clients are cut off from " + node);
        cluster.network().cutClients(node.number());
        try (Proglog fresh = operator.connect()) {
            Deadline end = Deadline.after(fault.hold());
            long since = context.history().now() + Duration.ofSeconds(1).toNanos();
            goesOn("an append to a partition", () -> log.append(message));
            goesOn("the same by a new client", () -> fresh.log(log.name()).append(message));
            goesOn(
                    "a new client's append to the default log",
                    () -> LibraryWriter.appendOnce(fresh.log(), fault.number(), context));
            var _ = // the run checks their stalls at its end
                    context.patience()
                            .await(() ->
                                    context.advances().stream().allMatch(one -> one.hasAny(since)));
            Thread.sleep(Duration.ofNanos(end.remainingNanos()));
        } finally {
            cluster.network().mendClients(node.number());
        }
    }

    private void goesOn(String what, Callable<?> call) throws InterruptedException {
        timed(GOES_ON, what, Patience.FAILOVER, call);
    }

    private boolean timed(String promise, String what, Duration limit, Callable<?> call)
            throws InterruptedException {
        long start = context.history().now();
        var broken = OperatorChecks.inTime(promise, what, context.patience().of(limit), call);
        broken.ifPresent(violations::add);
        context.figures()
                .raise(
                        "longest call to show that %s, ms".formatted(promise),
                        Duration.ofNanos(context.history().now() - start).toMillis());
        return broken.isEmpty();
    }

    /// Stalls connections to the leader of a topic, while another client produces and consumes it.
    void stall(Fault fault) throws IOException, InterruptedException {
        operator.withLog("stalled", Duration.ZERO, (log, leader) -> stall(log, leader, fault));
    }

    private void stall(NamedLog log, TortureNode leader, Fault fault)
            throws IOException, InterruptedException {
        Message large = Message.of(Bytes.wrap(new byte[MEBIBYTE / 4]));
        for (int mebibytes = 0; mebibytes < 4; mebibytes++) { // as much as one fetch returns
            var _ = log.append(Collections.nCopies(4, large));
        }
        Map<String, Object> root = KafkaClients.settings(cluster, "root");
        var partition = new TopicPartition(log.name(), 0);
        var producer =
                new KafkaProducer<>(root, new ByteArraySerializer(), new ByteArraySerializer());
        List<KafkaSocket> sockets = new ArrayList<>();
        try {
            Callable<?> roundTrip = () -> roundTrip(producer, root, partition);
            boolean isWell =
                    timed(
                            "Kafka's clients are served",
                            "a round trip",
                            Patience.RECOVERY,
                            roundTrip);
            openStalled(leader, log.name(), sockets);
            Deadline end = Deadline.after(fault.hold());
            for (int round = 0; isWell && (round < ROUNDS || !end.hasPassed()); round++) {
                Thread.sleep(PAUSE);
                isWell =
                        timed(
                                NO_STALL,
                                "to produce and fetch a record",
                                Patience.RESPONSE,
                                roundTrip);
            }
        } finally {
            for (KafkaSocket socket : sockets) {
                socket.close();
            }
            producer.close(Duration.ZERO);
        }
    }

    // The consumer is new each time, so that its connection must be accepted, too.
    private static long roundTrip(
            KafkaProducer<byte[], byte[]> producer,
            Map<String, Object> settings,
            TopicPartition partition)
            throws Exception {
        long offset =
                producer.send(new ProducerRecord<>(partition.topic(), new byte[RECORD_BYTES]))
                        .get()
                        .offset();
        try (var consumer =
                new KafkaConsumer<>(
                        settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, offset);
            while (consumer.position(partition) == offset) { // until it is interrupted
                var _ = consumer.poll(PAUSE);
            }
        }
        return offset;
    }

    private void openStalled(TortureNode node, String topic, List<KafkaSocket> sockets)
            throws IOException {
        SSLContext root = KafkaSocket.tls(KafkaClients.settings(cluster, "root"));
        SSLContext nobody = KafkaSocket.tls(KafkaClients.settings(cluster, "nobody"));
        for (int i = 0; i < CONNECTIONS; i++) {
            SSLContext either = i % 2 == 0 ? root : nobody;
            open(node, either, sockets, socket -> socket.announce(16 * MEBIBYTE, 0));
            open(node, either, sockets, socket -> socket.announce(8 * MEBIBYTE, 4 * MEBIBYTE));
            open(
                    node,
                    root,
                    sockets,
                    socket -> {
                        for (int fetches = 0; fetches < 3; fetches++) {
                            socket.send(KafkaSocket.fetch(topic));
                        }
                    });
        }
    }

    private interface Stalling {
        void begin(KafkaSocket socket) throws IOException;
    }

    private static void open(
            TortureNode node, SSLContext tls, List<KafkaSocket> sockets, Stalling stalling)
            throws IOException {
        KafkaSocket socket = KafkaSocket.connect(node, tls);
        sockets.add(socket);
        Thread.ofVirtual()
                .name("stalled client")
                .start(() -> {
                    try {
                        stalling.begin(socket);
                    } catch (IOException _) {
                        // the node may close the connection, and the fault does at its end
                    }
                });
    }

    /// A client with a certificate and no permission tries to use the topic and the group of the
    /// others.
    void askWithoutPermission() throws IOException, InterruptedException {
        Map<String, Object> nobody = KafkaClients.settings(cluster, "nobody");
        String name = KafkaClients.NAME;
        var reset = Map.of(new TopicPartition(name, 0), new OffsetAndMetadata(0));
        try (Admin admin = Admin.create(nobody)) {
            deny("listing topics", () -> admin.listTopics().names().get());
            deny("listing groups", () -> admin.listGroups().all().get());
            deny(
                    "describing a topic",
                    () -> done(admin.describeTopics(List.of(name)).allTopicNames()));
            deny(
                    "describing a group",
                    () -> done(admin.describeConsumerGroups(List.of(name)).all()));
            deny("reading commits", () -> done(admin.listConsumerGroupOffsets(name).all()));
            deny("committing", () -> done(admin.alterConsumerGroupOffsets(name, reset).all()));
            deny(
                    "creating a topic",
                    () ->
                            done(
                                    admin.createTopics(
                                                    List.of(new NewTopic("denied", 1, (short) 3)))
                                            .all()));
            deny("deleting a topic", () -> done(admin.deleteTopics(List.of(name)).all()));
        }
        SSLContext tls = KafkaSocket.tls(nobody);
        for (TortureNode node : cluster.voters()) { // Kafka's clients give up at the metadata
            try (KafkaSocket socket = KafkaSocket.connect(node, tls)) {
                deny("fetching from " + node, () -> fetched(socket, name));
                deny(
                        "producing to " + node,
                        () ->
                                socket
                                        .call(KafkaSocket.produce(name))
                                        .errorCounts()
                                        .keySet()
                                        .stream()
                                        .filter(error -> error != Errors.TOPIC_AUTHORIZATION_FAILED)
                                        .toList());
            }
        }
    }

    private static List<?> fetched(KafkaSocket socket, String topic) throws IOException {
        return ((FetchResponse) socket.call(KafkaSocket.fetch(topic)))
                .data().responses().stream()
                        .flatMap(response -> response.partitions().stream())
                        .filter(partition ->
                                partition.errorCode() != Errors.TOPIC_AUTHORIZATION_FAILED.code()
                                        || partition.highWatermark() > 0
                                        || FetchResponse.recordsSize(partition) > 0)
                        .toList();
    }

    private static List<String> done(KafkaFuture<?> result) throws Exception {
        return List.of("the result " + result.get());
    }

    private void deny(String what, Callable<? extends Collection<?>> attempt)
            throws InterruptedException {
        OperatorChecks.getsNothing(what, attempt).ifPresent(violations::add);
        context.figures().count("attempts of a client without a permission");
    }
}
