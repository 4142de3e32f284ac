package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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

/// What a replica costs, by the JDK's flight recorder. The syncs of the catalogue count, too.
@Tag("cluster")
@Tag("long")
final class BirthsTest {

    private static final int PARTITIONS = 60;
    private static final List<String> NODES = List.of("a", "b", "c");
    private static final List<String> NAMES =
            IntStream.range(0, PARTITIONS).mapToObj(i -> i == 0 ? "wide" : "wide:" + i).toList();

    @TempDir Path folder;

    private interface Work {
        void run() throws IOException;
    }

    @Test
    void aReplicaTakesSixSyncsToCreateAndFiveToOpenAndNoThread() throws IOException {
        try (TestAgents agents = TestAgents.in(folder)) {
            agents.startThree();
            try (Proglog client = agents.connect("root")) {
                double creating =
                        syncsOfEach(() -> {
                            client.logs()
                                    .create("wide", Retention.getDefaultInstance(), PARTITIONS);
                            NAMES.forEach(name -> TestPartitions.awaitWhole(client, name, 3));
                        });
                assertThat(creating).isBetween(4.0, 6.0);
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
                double opening =
                        syncsOfEach(() -> {
                            for (String node : NODES) {
                                agents.launch(node);
                            }
                            NAMES.forEach(name -> TestPartitions.awaitWhole(client, name, 3));
                        });

                assertThat(opening).isBetween(3.0, 5.0);
                NAMES.forEach(name ->
                        assertThat(TestPartitions.values(client.log(name))).containsExactly(name));
            }
        }
    }

    private double syncsOfEach(Work work) throws IOException {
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
        long syncs =
                events.stream()
                        .filter(event -> event.hasField("path"))
                        .filter(event ->
                                String.valueOf(event.getString("path"))
                                        .startsWith(folder.toString()))
                        .count();
        System.out.printf("%s syncs for %s replicas%n", syncs, 3 * PARTITIONS);
        return syncs / (3.0 * PARTITIONS);
    }
}
