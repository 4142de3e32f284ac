package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import proglog.Deadline;
import proglog.cli.TestCommands;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Compares what the commands, the console, the metrics and Kafka's requests show of a topic with
/// one partition. A group with the name of the topic and one other consumer have the same position.
record ShownFigures(TestAgents agents, TestKafka kafka, String topic) {

    /// Waits until all `nodes` are ready, and show these figures and one size everywhere.
    void await(List<String> nodes, long lag, List<String> inSync) throws Exception {
        Deadline deadline = Deadline.after(Duration.ofSeconds(40));
        while (true) {
            try {
                compare(nodes, lag, inSync);
                return;
            } catch (AssertionError difference) { // reports take a moment
                if (!deadline.pause(Duration.ofMillis(100))) {
                    throw difference;
                }
            }
        }
    }

    private void compare(List<String> nodes, long lag, List<String> inSync) throws Exception {
        List<String> pages =
                nodes.stream().map(node -> agents.admin(node, "/metrics").body()).toList();
        assertThat(series(String.join("\n", pages), "consumer_lag")).containsExactly(lag, lag);
        for (String node : nodes) {
            String metrics = pages.get(nodes.indexOf(node));
            assertThat(series(metrics, "logs_copies_missing")).containsExactly(3L - inSync.size());
            assertThat(agents.isReady(node)).isTrue();
            assertThat(metrics.lines().filter(line -> line.startsWith("proglog_health")))
                    .isNotEmpty()
                    .allMatch(line -> line.endsWith(" 1.0"));
            assertThat(console(node, "notes").findValues("not_ready")).isEmpty();
            compareLag(node, lag);

            JsonNode printed =
                    JsonMapper.shared()
                            .readTree(run(node, "topic describe --output json"))
                            .at("/partitions/0");
            JsonNode shown = console(node, "topics/" + topic).at("/partitions/0");
            assertThat(printed.path("inSync").valueStream().map(JsonNode::asString))
                    .containsExactlyElementsOf(inSync);
            assertThat(
                            shown.path("replicas")
                                    .valueStream()
                                    .filter(one -> one.path("note").asString().isEmpty())
                                    .map(one -> one.path("node").asString()))
                    .containsExactlyElementsOf(inSync);

            String leader = printed.path("leader").asString();
            assertThat(nodes).contains(leader);
            assertThat(series(pages.get(nodes.indexOf(leader)), "logs_store_size_bytes"))
                    .containsExactly(printed.path("bytes").asLong())
                    .containsExactly(shown.path("bytes").asLong());
            compareKafka(node, inSync.size(), series(metrics, "logs_store_size_bytes"));
        }
    }

    private void compareLag(String node, long lag) {
        assertThat(run(node, "groups")).containsPattern("Empty +0 +%s ".formatted(lag));
        assertThat(
                        run(node, "positions --topic")
                                .lines()
                                .filter(line -> line.matches("\\S+ +0 .*")))
                .hasSize(2)
                .allMatch(line -> line.matches("(\\S+ +){3}%s +\\S+".formatted(lag)));
        for (String path :
                List.of(
                        "group?name=" + topic,
                        "topics/" + topic + "/positions",
                        "logs/" + topic + "/positions")) {
            assertThat(console(node, path).findValues("lag"))
                    .as(path)
                    .map(JsonNode::asLong)
                    .containsOnly(lag);
        }
    }

    private void compareKafka(String node, int inSync, List<Long> ownSize) throws Exception {
        try (RawKafka raw = kafka.raw(node, Optional.of("root"))) {
            var metadata =
                    (MetadataResponseData)
                            raw.call(new MetadataRequestData().setTopics(null), 12).data();
            var dirs =
                    (DescribeLogDirsResponseData)
                            raw.call(new DescribeLogDirsRequestData().setTopics(null), 4).data();
            Stream<Long> sizes =
                    dirs.results().getFirst().topics().stream()
                            .filter(one -> one.name().equals(topic))
                            .map(one -> one.partitions().getFirst().partitionSize());

            assertThat(metadata.topics().find(topic).partitions().getFirst().isrNodes())
                    .hasSize(inSync);
            assertThat(sizes).containsExactlyElementsOf(ownSize);
        }
    }

    private List<Long> series(String page, String name) {
        return page.lines()
                .filter(line ->
                        line.startsWith("proglog_" + name + "{")
                                && line.contains("proglog_log=\"" + topic + "\""))
                .map(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .toList();
    }

    private JsonNode console(String node, String path) {
        return JsonMapper.shared().readTree(agents.admin(node, "/console/" + path).body());
    }

    private String run(String node, String command) {
        return TestCommands.run(
                agents.agent(node).rpcAddress(),
                agents.certificates(),
                (command + " " + topic).split(" "));
    }
}
