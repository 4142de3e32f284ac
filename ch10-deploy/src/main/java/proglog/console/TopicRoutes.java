package proglog.console;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import proglog.Batch;
import proglog.CommitLog;
import proglog.Deadline;
import proglog.LogRecord;
import proglog.OffsetOutOfRangeException;
import proglog.ProducerSequence;
import proglog.grpc.RemoteLog;
import proglog.grpc.cli.ShownRecord;
import proglog.http.Filter;
import proglog.http.Request;
import proglog.http.Response;
import proglog.observability.AdminServer;
import proglog.security.Authorizer;
import proglog.topics.TopicServer;
import proglog.topics.access.Need;

/// The routes for topics. The gate of the admin port has checked the permission on a topic that a
/// path names. Thread-safe.
///
/// | path | |
/// |---|---|
/// | `/console/topics` | the topics that the caller may see, and their [ReplicaCensus] |
/// | `/console/topics/NAME` | the partitions and settings of a topic |
/// | `…/records` | GET searches by a [TopicQuery], POST produces a [ProduceForm], once for each [AppendId] |
/// | `…/record?partition=P&offset=N` | one record |
/// | `…/positions` | [TopicPositions] |
record TopicRoutes(TopicServer logs, Authorizer rules, ReadPermits permits) {

    private static final String ROOT = "/console/topics";
    private static final String MISSING = "there is no such topic";
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration SEARCH_TIME = Duration.ofSeconds(1);

    /// @param areSupported whether the cluster's engine can have topics
    private record Listed(
            boolean isStale,
            List<TopicList.Summary> topics,
            ReplicaCensus replicas,
            boolean groupsLackReplica,
            List<TopicList.Risk> risks,
            List<OldTransaction> oldTransactions,
            boolean areSupported) {}

    private record Described(
            boolean isStale,
            TopicList.Summary topic,
            List<TopicList.Partition> partitions,
            List<TopicList.Risk> risks,
            List<SettingView> settings) {}

    /// @param timestamp as Kafka's consumers see it, in milliseconds since 1970
    /// @param sameKey the parameters of a search for its key; none if the key is null
    private record Detailed(TopicRecord record, long timestamp, Map<String, String> sameKey) {}

    /// A [TopicSearch.Page] with the outcomes of its records.
    ///
    /// @param unconfirmed the partitions whose newest records may be missing
    /// @param before as in [TopicQuery], for the page's URL
    private record Searched(
            List<TopicRecord> records,
            String cursor,
            long reached,
            List<Integer> unavailable,
            Set<Integer> unconfirmed,
            String before) {}

    private record Produced(int partition, long offset) {}

    void addTo(AdminServer admin, Filter guard) {
        admin.route(ROOT, ConsoleRoutes.reading(guard, LogResponses.explained(this::list)));
        admin.route(
                ROOT + "/", ConsoleRoutes.methods(guard, LogResponses.explained(this::ofTopic)));
    }

    private Response list(Request request) {
        return listed(
                TopicList.of(logs, new Viewer(request, rules)),
                logs.topics().admin().supportsTopics());
    }

    /// The list of a node without topics.
    static Response none() {
        return listed(TopicList.EMPTY, false);
    }

    private static Response listed(TopicList topics, boolean areSupported) {
        return ConsoleJson.response(
                new Listed(
                        topics.isStale(),
                        topics.partitions().keySet().stream().map(topics::summary).toList(),
                        ReplicaCensus.of(topics.partitions()),
                        topics.groupsLackReplica(),
                        topics.risks(),
                        OldTransaction.in(topics.partitions().values(), System.currentTimeMillis()),
                        areSupported));
    }

    private Response ofTopic(Request request) {
        String[] parts = request.path().substring(ROOT.length() + 1).split("/", 2);
        PartitionsOfTopic topic = PartitionsOfTopic.of(logs, parts[0]);
        if (topic.names().isEmpty()) {
            return Response.error(404, MISSING);
        }
        String route = parts.length == 1 ? "" : parts[1];
        if (request.method().equals("POST")) {
            return route.equals("records") ? produce(topic, request) : ConsoleRoutes.readOnly();
        }
        return switch (route) {
            case "" -> describe(parts[0], request);
            case "records" -> search(topic, TopicQuery.of(request.query(), topic.names().size()));
            case "record" -> record(topic, request.query());
            case "positions" -> ConsoleJson.response(TopicPositions.of(topic));
            default -> Response.error(404, "there is nothing at this path");
        };
    }

    private Response describe(String name, Request request) {
        Viewer viewer = new Viewer(request, rules);
        TopicList topics = TopicList.of(logs, viewer);
        boolean seesSettings = viewer.permissions().has(Need.SEE_SETTINGS_IN_DESCRIPTION, name);
        List<SettingView> settings =
                logs
                        .topics()
                        .metadata()
                        .partition(name, 0)
                        .filter(_ -> seesSettings)
                        .map(logs.topics().configs()::settings)
                        .orElse(List.of())
                        .stream()
                        .map(one ->
                                new SettingView(
                                        one.name(),
                                        one.value(),
                                        one.isChosen() ? "topic" : "default"))
                        .toList();
        return topics.has(name)
                ? ConsoleJson.response(
                        new Described(
                                topics.isStale(),
                                topics.summary(name),
                                topics.details(name),
                                topics.risks(name),
                                settings))
                : Response.error(404, MISSING);
    }

    private Response search(PartitionsOfTopic topic, TopicQuery query) {
        try (ReadPermits.Permit _ = permits.acquire()) {
            List<Integer> partitions = query.partition().map(List::of).orElseGet(topic::numbers);
            Set<Integer> unconfirmed = new ConcurrentSkipListSet<>();
            var readers = topic.readers(partitions, unconfirmed::add);
            var page = new TopicSearch(query).find(readers, SEARCH_TIME);
            return ConsoleJson.response(
                    new Searched(
                            topic.marked(page.records()),
                            page.cursor(),
                            page.reached(),
                            page.unavailable(),
                            unconfirmed,
                            query.before()));
        }
    }

    private Response record(PartitionsOfTopic topic, Map<String, List<String>> query) {
        int partition =
                TopicQuery.partition(RecordQuery.one(query, "partition", ""), topic.names().size());
        String offset = RecordQuery.one(query, "offset", "");
        if (!offset.matches("\\d{1,18}")) {
            return Response.error(400, "offset must be the offset of a record");
        }
        try (ReadPermits.Permit _ = permits.acquire()) {
            LogRecord found = topic.read(partition, Long.parseLong(offset));
            ShownRecord opened = TopicServer.opened(found);
            TopicRecord record = TopicRecord.detailed(partition, opened);
            return ConsoleJson.response(
                    new Detailed(
                            topic.marked(List.of(record)).getFirst(),
                            opened.timestampMillis().orElse(found.appendedAt().toEpochMilli()),
                            opened.key().map(KeyFilter::parametersFor).orElse(Map.of())));
        } catch (OffsetOutOfRangeException outside) {
            return Response.error(
                    404,
                    outside.offset() < outside.range().first()
                            ? "this record was deleted or compacted away; the partition continues"
                                    + " at offset "
                                    + outside.range().first()
                            : "this record does not exist yet; the partition's end offset is "
                                    + outside.range().next());
        }
    }

    private static Response produce(PartitionsOfTopic topic, Request request) {
        if (!ConsoleJson.isSentBy(request)) {
            return ConsoleJson.unsupportedType();
        }
        ProducerSequence sequence = AppendId.of(request);
        ProduceForm form = ProduceForm.parse(request.body(), topic.names().size(), sequence);
        return LogResponses.json(() -> {
            try (CommitLog log = new RemoteLog(topic.channel(form.partition()))) {
                Batch batch = new Batch(List.of(form.message().toEnvelope()), sequence);
                return new Produced(
                        form.partition(), log.append(batch, Deadline.after(TIMEOUT)).first());
            }
        });
    }
}
