package proglog.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.FreePorts;

/// Streams, Spring and Connect run beside each other on three nodes. Each turns the nth input into
/// the result n: Streams counts a word, Spring forwards an order, and Connect reads a line.
@Tag("external")
@Tag("cluster")
@Tag("minutes")
@Tag("slow") // quick: the transactions of KafkaOracleTest and KafkaApplicationsTest
final class ExactlyOnceTest {

    private static final int FIRST = 20; // inputs before any fault
    private static final String SOURCE =
            """
            , "exactly.once.support": "required", "transaction.boundary": "interval",
            "transaction.boundary.interval.ms": "2000"\
            """;

    @TempDir private Path directory;
    private LocalCluster cluster;
    private Applications applications;
    private Clients proglog;
    private String rest;
    private Path lines;
    private int inputs;

    @BeforeEach
    void up() throws Exception {
        cluster = new LocalCluster(directory);
        applications = Applications.download(cluster, directory);
        cluster.proglog("up");
        proglog = Clients.connect(cluster.clientSettings());
        rest = "http://127.0.0.1:" + FreePorts.any();
        lines = Files.createFile(directory.resolve("lines.txt"));
        var topics =
                Stream.of("text", "counts", "orders", "shipped", "lines")
                        .map(name -> new NewTopic(name, 1, (short) 3));
        proglog.admin().createTopics(topics.toList()).all().get();
    }

    @AfterEach
    void down() throws Exception {
        try {
            proglog.close();
        } finally {
            cluster.proglog("down");
        }
    }

    @Test
    void eachResultIsThereOnceAfterTheDeathOfTheApplicationsAndOfTheCoordinator() throws Exception {
        feed(FIRST);
        try (Program streams = streams();
                Program spring = spring(FIRST + 1);
                Program connect = connect()) {
            connect.await(() -> Applications.putConnector(rest, "FileStreamSource", lines, SOURCE));
            awaitResults(streams, spring, connect);
            killInATransaction(streams, "counts");
            killInATransaction(connect, "lines");
            spring.await(() -> spring.printed().contains("stalls"));
            spring.kill();
        }

        try (Program streams = streams();
                Program spring = spring(0);
                Program connect = connect()) {
            awaitResults(streams, spring, connect);
            String coordinator = cluster.leader("kafka:groups");
            streams.await(() -> feed(3) && hasOpenTransaction("counts"));
            feed(FIRST);
            cluster.proglog("kill", coordinator);
            feed(FIRST);
            awaitResults(streams, spring, connect);
            cluster.proglog("start", coordinator);
            feed(FIRST);
            awaitResults(streams, spring, connect);
        }

        List<String> expected = IntStream.rangeClosed(1, inputs).mapToObj(String::valueOf).toList();
        for (String topic : List.of("counts", "shipped", "lines")) {
            assertThat(proglog.values(topic)).as(topic).isEqualTo(expected);
        }
        assertThat(proglog.appended("shipped"))
                .as("with the aborted records")
                .isGreaterThan(inputs);
    }

    // Without a cache, each word has a result.
    private Program streams() throws IOException {
        return applications.start(
                "applications/WordCount.java",
                Files.readString(cluster.file("client.properties"))
                        + """
                        application.id=wordcount
                        processing.guarantee=exactly_once_v2
                        state.dir=%s
                        statestore.cache.max.bytes=0
                        commit.interval.ms=2000
                        session.timeout.ms=10000
                        """
                                .formatted(directory.resolve("state")));
    }

    private Program spring(int stallsAt) throws IOException {
        String settings = cluster.file("client.properties").toString();
        return cluster.start(
                "", Program.java("", Shipping.class.getName(), settings, String.valueOf(stallsAt)));
    }

    private Program connect() throws IOException {
        return applications.worker(
                rest,
                """
                exactly.once.source.support=enabled
                scheduled.rebalance.max.delay.ms=0
                offset.storage.partitions=2
                status.storage.partitions=1
                """);
    }

    // Returns true, so that a condition can begin with it.
    private boolean feed(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            String number = String.valueOf(++inputs);
            // A failure shows as a missing result.
            var _ = proglog.producer().send(new ProducerRecord<>("text", "word"));
            var _ = proglog.producer().send(new ProducerRecord<>("orders", number));
            Files.writeString(lines, number + "\n", StandardOpenOption.APPEND);
        }
        return true;
    }

    private void killInATransaction(Program application, String topic) throws Exception {
        application.await(() -> feed(3) && hasOpenTransaction(topic));
        application.kill();
    }

    private boolean hasOpenTransaction(String topic) throws Exception {
        var partition = new TopicPartition(topic, 0);
        long end =
                proglog.admin()
                        .listOffsets(Map.of(partition, OffsetSpec.latest()))
                        .partitionResult(partition)
                        .get()
                        .offset();
        return proglog.appended(topic) < end;
    }

    private void awaitResults(Program streams, Program spring, Program connect) throws Exception {
        streams.await(() -> hasAllResults("counts"));
        spring.await(() -> hasAllResults("shipped"));
        connect.await(() -> hasAllResults("lines"));
    }

    private boolean hasAllResults(String topic) {
        return Set.copyOf(proglog.values(topic)).size() >= inputs;
    }
}
