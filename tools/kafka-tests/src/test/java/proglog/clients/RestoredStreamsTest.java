package proglog.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Kafka Streams counts words exactly once, through a repartition topic and a state store. Its
/// cluster is backed up under load, and it goes on in a new cluster that is restored from that
/// backup.
@Tag("external")
@Tag("cluster")
@Tag("minutes")
@Tag("slow") // quick: BackupMomentTest
final class RestoredStreamsTest {

    private static final List<String> WORDS = List.of("red", "green", "blue", "black", "white");

    @TempDir private Path directory;

    @Test
    void eachWordOfTheBackupIsCountedOnce() throws Exception {
        LocalCluster cluster = new LocalCluster(directory);
        Applications applications = Applications.download(cluster, directory);
        String backup = directory.resolve("streams.backup").toString();
        try {
            cluster.proglog("up");
            backUpUnderLoad(cluster, applications, backup);
            cluster.proglog("down", "--delete");
            cluster.proglog("up", "--restore", backup);
            try (Clients proglog = Clients.connect(cluster.clientSettings())) {
                int lines = proglog.values("text").size();
                try (Program streams = streams(cluster, applications, "second")) {
                    streams.await(() -> proglog.read("counts").size() >= lines * WORDS.size());
                    streams.stop();
                }

                List<String> counts =
                        IntStream.rangeClosed(1, lines).mapToObj(String::valueOf).toList();
                assertThat(countsByWord(proglog))
                        .containsOnlyKeys(WORDS)
                        .allSatisfy((_, found) -> assertThat(found).isEqualTo(counts));
            }
        } finally {
            cluster.proglog("down");
        }
    }

    private void backUpUnderLoad(LocalCluster cluster, Applications applications, String backup)
            throws Exception {
        try (Clients proglog = Clients.connect(cluster.clientSettings())) {
            var topics = Stream.of("text", "counts").map(name -> new NewTopic(name, 3, (short) 3));
            proglog.admin().createTopics(topics.toList()).all().get();
            AtomicInteger lines = new AtomicInteger();
            Runnable feed =
                    () -> {
                        String key = String.valueOf(lines.incrementAndGet());
                        var _ =
                                proglog.producer()
                                        .send(
                                                new ProducerRecord<>(
                                                        "text", key, String.join(" ", WORDS)));
                    };
            try (Program streams = streams(cluster, applications, "first");
                    var feeder = Executors.newSingleThreadScheduledExecutor()) {
                var _ = feeder.scheduleAtFixedRate(feed, 0, 5, TimeUnit.MILLISECONDS);
                streams.await(() -> proglog.deleted("wordcount-words-repartition") > 0);
                assertThat(cluster.proglog("backup", "--to", backup)).contains("wrote ");
            }
        }
    }

    private static Map<String, List<String>> countsByWord(Clients proglog) {
        return proglog.read("counts").stream()
                .collect(
                        Collectors.groupingBy(
                                ConsumerRecord::key,
                                Collectors.mapping(ConsumerRecord::value, Collectors.toList())));
    }

    // Without a cache, each word has a result. The repartition topic is purged at each commit.
    private Program streams(LocalCluster cluster, Applications applications, String state)
            throws IOException {
        return applications.start(
                "applications/WordCount.java",
                Files.readString(cluster.file("client.properties"))
                        + """
                        application.id=wordcount
                        processing.guarantee=exactly_once_v2
                        state.dir=%s
                        statestore.cache.max.bytes=0
                        repartition.purge.interval.ms=0
                        session.timeout.ms=10000
                        """
                                .formatted(directory.resolve(state)));
    }
}
