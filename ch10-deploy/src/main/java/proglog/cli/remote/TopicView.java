package proglog.cli.remote;

import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import proglog.cli.terminal.PartitionTables;
import proglog.cli.terminal.Table;
import proglog.logs.v1.CopyInfo;
import proglog.logs.v1.LogInfo;
import proglog.topics.cluster.PartitionFigures;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// The state of a topic, as tables and as JSON. A question mark stands for what is unknown because
/// no replica of a partition responds. Immutable.
///
/// @param logs all partitions, in order
/// @param filter chooses the partitions that get a row
record TopicView(String name, List<LogInfo> logs, Predicate<Partition> filter) {

    /// One partition of the topic.
    record Partition(int number, LogInfo log) {

        boolean hasLeader() {
            return !log.getLeader().isEmpty();
        }

        boolean isKnown() {
            return PartitionFigures.offsets(log).isPresent();
        }

        List<String> inSync() {
            return PartitionFigures.inSync(log);
        }

        /// The number of replicas, without the additional one that a move needs.
        int factor() {
            return nodes(replica -> replica.getRole() != CopyInfo.Role.ROLE_LEAVING).size();
        }

        boolean isUnderReplicated() {
            return PartitionFigures.isUnderReplicated(log);
        }

        /// Whether it tolerates too few failures, although its replicas are in sync.
        boolean isOnlyAtRisk() {
            return log.getRisksCount() > 0 && !isUnderReplicated();
        }

        List<String> nodes(Predicate<CopyInfo> which) {
            return log.getCopiesList().stream().filter(which).map(CopyInfo::getNode).toList();
        }
    }

    private Stream<Partition> all() {
        return IntStream.range(0, logs.size()).mapToObj(i -> new Partition(i, logs.get(i)));
    }

    List<Partition> shown() {
        return all().filter(filter).toList();
    }

    /// A row for each topic.
    static Table summary(List<TopicView> topics) {
        Table table = new Table("topic", "partitions", "replicas", "size", "state");
        for (TopicView topic : topics) {
            table.add(
                    List.of(
                            topic.name,
                            String.valueOf(topic.logs.size()),
                            String.valueOf(topic.factor()),
                            topic.size(),
                            topic.state()));
        }
        return table;
    }

    /// A row for each partition that is shown.
    static Table partitions(List<TopicView> topics) {
        Table table =
                new Table("topic", "partition", "leader", "replicas", "in sync", "offsets", "size");
        for (TopicView topic : topics) {
            for (Partition one : topic.shown()) {
                table.add(
                        List.of(
                                topic.name,
                                String.valueOf(one.number),
                                one.hasLeader() ? one.log.getLeader() : "none",
                                PartitionTables.replicas(one.log),
                                one.inSync().isEmpty() ? "none" : String.join(", ", one.inSync()),
                                PartitionTables.knownOffsets(one.log),
                                PartitionTables.knownSize(one.log)));
            }
        }
        return table;
    }

    /// What holds for the whole topic.
    Table facts() {
        Table facts = new Table("topic", name);
        facts.add(List.of("partitions", String.valueOf(logs.size())));
        facts.add(List.of("size", size()));
        facts.add(List.of("state", state()));
        PartitionTables.risks(logs).forEach(risk -> facts.add(List.of("at risk", risk)));
        facts.add(List.of("keeps", PartitionTables.kept(logs.getFirst())));
        PartitionTables.settings(logs.getFirst()).forEach(one -> facts.add(List.of("config", one)));
        return facts;
    }

    private int factor() {
        return all().mapToInt(Partition::factor).min().orElseThrow();
    }

    private String size() {
        return all().allMatch(Partition::isKnown)
                ? PartitionTables.size(logs.stream().mapToLong(LogInfo::getBytes).sum())
                : "?";
    }

    private String state() {
        String problems =
                Stream.of(
                                all().filter(one -> !one.hasLeader()).count() + " without a leader",
                                all().filter(Partition::isUnderReplicated).count()
                                        + " under-replicated",
                                all().filter(Partition::isOnlyAtRisk).count() + " at risk")
                        .filter(problem -> !problem.startsWith("0"))
                        .collect(Collectors.joining(", "));
        return problems.isEmpty() ? "healthy" : problems;
    }

    /// One line, in which null stands for what is absent or unknown.
    String json(boolean isStale) {
        ObjectNode topic = JsonNodeFactory.instance.objectNode().put("topic", name);
        topic.put("stale", isStale);
        if (logs.getFirst().getHidesSettings()) {
            topic.putNull("configs");
        } else {
            new TreeMap<>(logs.getFirst().getSettingsMap())
                    .forEach(topic.putObject("configs")::put);
        }
        ArrayNode partitions = topic.putArray("partitions");
        for (Partition one : shown()) {
            ObjectNode json = partitions.addObject().put("partition", one.number);
            json.put("leader", one.hasLeader() ? one.log.getLeader() : null);
            one.nodes(_ -> true).forEach(json.putArray("replicas")::add);
            one.inSync().forEach(json.putArray("inSync")::add);
            json.put("first", one.isKnown() ? (Long) one.log.getFirst() : null);
            json.put("next", one.isKnown() ? (Long) one.log.getNext() : null);
            json.put("bytes", one.isKnown() ? (Long) one.log.getBytes() : null);
            List.copyOf(one.log.getRisksList()).forEach(json.putArray("risks")::add);
            OpenTransactions.add(one.log, json);
        }
        return topic.toString();
    }
}
