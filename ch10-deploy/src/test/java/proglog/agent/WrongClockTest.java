package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.OffsetRange;
import proglog.loadbalance.Message;
import proglog.loadbalance.NamedLog;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.Retention;

/// The topic `orders` and the default log keep a week, and clocks are wrong by eight days. The
/// topic `witness` keeps a second, and so shows that retention has run.
@Tag("long")
@Tag("cluster")
final class WrongClockTest {

    private static final Duration ERROR = Duration.ofDays(8);
    private static final List<String> NODES = List.of("a", "b", "c");
    private static final List<String> PARTITIONS = List.of("orders", "orders:1", "orders:2");

    private final TestAgents agents;

    WrongClockTest(@TempDir Path folder) {
        agents = TestAgents.in(folder);
        NODES.forEach(node -> agents.settings(node).put(Setting.RETAIN_AGE, "7d"));
    }

    private static Retention keeping(Duration age) {
        return Retention.newBuilder().setAgeMillis(age.toMillis()).build();
    }

    private static void createTopics(Proglog client) {
        var _ = client.logs().create("orders", keeping(Duration.ofDays(7)), PARTITIONS.size());
        var _ = client.logs().create("witness", keeping(Duration.ofSeconds(1)));
    }

    // Returns the times that the records have got.
    private List<Instant> appendToAll(Proglog client) {
        agents.append(agents.agent("a"), "fresh");
        return PARTITIONS.stream()
                .map(client::log)
                .map(log -> log.read(log.append(Message.of("fresh"))).appendedAt())
                .toList();
    }

    private static void awaitRetention(Proglog client) {
        NamedLog witness = client.log("witness");
        long offset = witness.append(Message.of("brief"));
        Background.until(() -> witness.offsets().first() > offset);
    }

    private void assertKept(Proglog client, List<String> nodes, long records) {
        agents.awaitAll(records);
        OffsetRange all = new OffsetRange(0, records);
        PARTITIONS.forEach(name -> assertThat(client.log(name).offsets()).as(name).isEqualTo(all));
        nodes.forEach(node -> assertThat(agents.agent(node).log().offsets()).isEqualTo(all));
    }

    @Test
    void oneWrongClockOfThreeDeletesNothingAndDatesNothingWrong() throws IOException {
        try (agents) {
            agents.startThree();
            try (Proglog client = agents.connect("root")) {
                createTopics(client);
                Instant start = Instant.now().minusSeconds(1);
                var _ = appendToAll(client);

                for (Duration error : List.of(ERROR, ERROR.negated())) {
                    for (String node : NODES) { // so each leader is wrong once
                        agents.setClock(node, error);
                        assertThat(appendToAll(client))
                                .allMatch(time -> time.isAfter(start))
                                .allMatch(time -> time.isBefore(Instant.now().plusSeconds(1)));
                        if (node.equals("a")) {
                            awaitRetention(client);
                        }
                        agents.setClock(node, Duration.ZERO);
                    }
                }
                awaitRetention(client);
                assertKept(client, NODES, 7);
                assertThat(agents.agent("a").log().offsetAt(Instant.now().plusSeconds(1)))
                        .isEqualTo(7);

                agents.setClock("a", ERROR);
                agents.setClock("b", ERROR);
                Background.until(() -> agents.leader().log().offsets().isEmpty());
                for (String name : PARTITIONS) {
                    Background.until(() -> client.log(name).offsets().isEmpty());
                }
            }
        }
    }

    @Test
    void aSingleNodeThatStartsWithAClockAheadKeepsItsRecordsAndGoesOnDeleting() throws IOException {
        try (agents) {
            agents.start("a");
            try (Proglog client = agents.connect("root")) {
                createTopics(client);
                var _ = appendToAll(client);
                var _ = client.log("witness").append(Message.of("brief"));
                agents.stop("a");
                agents.setClock("a", ERROR);
                agents.start("a");
                Background.until(() -> agents.isReady("a"));

                Background.until(() -> client.log("witness").offsets().isEmpty());

                assertKept(client, List.of("a"), 1);
            }
        }
    }
}
