package proglog.agent;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.loadbalance.Message;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.LogInfo;
import proglog.logs.v1.Retention;

/// What a replica costs, by the JDK's flight recorder.
@Tag("cluster")
@Tag("long")
final class BirthsTest {

    private static final int PARTITIONS = 60;
    private static final List<String> NODES = List.of("a", "b", "c");
    private static final List<String> NAMES =
            IntStream.range(0, PARTITIONS).mapToObj(i -> i == 0 ? "wide" : "wide:" + i).toList();

    @TempDir Path folder;

    /// @param own in the directories of the median partition's three replicas; the median leaves
    ///   out the further elections of a busy machine
    /// @param shared of the catalogues and of `logs/`, for each replica; 4 if claims shared none
    private record Syncs(long own, double shared) {}

    private interface Work {
        void run() throws IOException;
    }

    @Test
    void aReplicaTakesAFewSyncsToCreateAndToOpenAndNoThread() throws IOException {
        try (TestAgents agents = TestAgents.in(folder)) {
            agents.startThree();
            try (Proglog client = agents.connect("root")) {
                Syncs creating =
                        syncsOf(() -> {
                            client.logs()
                                    .create("wide", Retention.getDefaultInstance(), PARTITIONS);
                            NAMES.forEach(name -> TestPartitions.awaitWhole(client, name, 3));
                        });
                assertThat(creating.own()).isBetween(12L, 13L);
                assertThat(creating.shared()).isLessThan(2);
                int unelected = 0;
                for (String name : NAMES) {
                    LogInfo born = client.logs().describe(name);
                    Path vote = TestPartitions.directory(agents, "a", born).resolve("vote");
                    unelected += Files.size(vote) == 0 ? 1 : 0;
                    client.log(name).append(Message.of(name));
                }
                // On a busy machine, a first leader may miss its turn.
                assertThat(unelected).isGreaterThan(PARTITIONS / 2);

                NODES.forEach(agents::stop);
                Syncs opening =
                        syncsOf(() -> {
                            for (String node : NODES) {
                                agents.launch(node);
                            }
                            NAMES.forEach(name -> TestPartitions.awaitWhole(client, name, 3));
                        });

                assertThat(opening.own()).isBetween(9L, 14L);
                assertThat(opening.shared()).isLessThan(0.5);
                NAMES.forEach(name ->
                        assertThat(TestPartitions.values(client.log(name))).containsExactly(name));
            }
        }
    }

    private Syncs syncsOf(Work work) throws IOException {
        Path file = folder.resolve("events.jfr");
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold().withoutStackTrace();
            recording.enable("jdk.ThreadStart").withoutStackTrace();
            recording.start();
            work.run();
            recording.dump(file);
        }
        List<RecordedEvent> events = RecordingFile.readAllEvents(file);
        long queues =
                events.stream()
                        .filter(event -> event.hasField("thread"))
                        .map(event -> String.valueOf(event.getThread("thread").getJavaName()))
                        .filter(name -> name.contains("Disruptor") || name.contains("Scanner"))
                        .count();
        assertThat(queues).as("only default logs have threads").isLessThan(PARTITIONS);
        List<Path> syncs =
                events.stream()
                        .filter(event -> event.hasField("path"))
                        .map(event -> Path.of(String.valueOf(event.getString("path"))))
                        .filter(path -> path.startsWith(folder))
                        .map(folder::relativize)
                        .toList();
        Map<Path, Long> ofPartitions =
                syncs.stream()
                        .filter(path -> path.getNameCount() > 2 && path.getName(1).endsWith("logs"))
                        .collect(groupingBy(path -> path.getName(2), counting()));
        List<Long> own = ofPartitions.values().stream().sorted().toList();
        long shared = syncs.size() - own.stream().mapToLong(Long::longValue).sum();
        System.out.printf("%s shared syncs, and for each partition %s%n", shared, own);
        assertThat(own).hasSize(PARTITIONS);
        return new Syncs(own.get(PARTITIONS / 2), shared / (3.0 * PARTITIONS));
    }
}
