package proglog.console;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.grpc.Channel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import proglog.CommitLog;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.grpc.RemoteLog;
import proglog.http.Filter;
import proglog.http.Request;
import proglog.http.Response;
import proglog.loadbalance.ConsumerOffsets;
import proglog.logs.v1.ListLogsResponse;
import proglog.logs.v1.LogInfo;
import proglog.observability.AdminServer;
import proglog.security.Authorizer;
import proglog.topics.TopicServer;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.cluster.PartitionFigures;

/// `/console/logs` lists the partitions. Below `/console/logs/NAME/` each has the routes that
/// [ConsoleRoutes] has for the records and positions of the default log. Thread-safe.
record PartitionRoutes(TopicServer logs, Authorizer rules, ReadPermits permits) {

    private static final String LIST = "/console/logs";
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /// @param leader empty while there is none
    /// @param isUnknown whether no replica has reported the offsets and the size, which are then 0
    private record Log(
            String name,
            String leader,
            @JsonProperty("copies") List<ReplicaView> replicas,
            long first,
            long next,
            long records,
            long bytes,
            boolean isUnknown) {}

    /// @param isKnown false while the cluster has no majority to ask; the logs may be stale then
    private record Logs(boolean isKnown, List<Log> logs) {}

    /// The list of a node without topics.
    static Response none() {
        return ConsoleJson.response(new Logs(true, List.of()));
    }

    void addTo(AdminServer admin, Filter guard) {
        admin.route(LIST, ConsoleRoutes.reading(guard, this::list));
        admin.route(
                LIST + "/",
                ConsoleRoutes.methods(
                        guard, request -> LogResponses.respond(() -> ofLog(request))));
    }

    private Response list(Request request) {
        if (logs.isLoaded() && !logs.isInUse()) {
            return none();
        }
        try {
            ListLogsResponse all = logs.latest(Deadline.after(TIMEOUT));
            List<Log> shown =
                    all.getLogsList().stream()
                            .filter(log -> new Viewer(request, rules).sees(log.getName()))
                            .map(PartitionRoutes::shown)
                            .toList();
            return ConsoleJson.response(new Logs(!all.getIsStale(), shown));
        } catch (LogUnavailableException _) {
            return ConsoleJson.response(new Logs(false, List.of()));
        }
    }

    private static Log shown(LogInfo log) {
        return new Log(
                log.getName(),
                log.getLeader(),
                ReplicaView.of(log),
                log.getFirst(),
                log.getNext(),
                PartitionFigures.records(log),
                log.getBytes(),
                PartitionFigures.offsets(log).isEmpty());
    }

    // A RemoteLog holds nothing but its open calls, and a download goes on after this method.
    private Response ofLog(Request request) {
        String[] parts = request.path().substring(LIST.length() + 1).split("/", 2);
        boolean appends = request.method().equals("POST");
        Optional<Channel> replica = logs.channel(parts[0], !appends, Deadline.after(TIMEOUT));
        if (replica.isEmpty()) {
            return Response.error(404, "there is no such log; see proglog log list");
        }
        CommitLog log = new RemoteLog(replica.get());
        String name = parts.length == 1 ? "" : parts[1];
        if (appends) {
            return name.equals("records")
                    ? new AppendRoute(log).append(request)
                    : ConsoleRoutes.readOnly();
        }
        RecordOutcomes outcomes = RecordOutcomes.of(replica::get);
        return name.equals("positions")
                ? new PositionsRoute(_ -> new ConsumerOffsets(replica.get()).list(), log, outcomes)
                        .read(request)
                : new RecordRoutes(log, TopicServer::opened, permits, outcomes, number(parts[0]))
                        .byName()
                        .getOrDefault(
                                name, _ -> Response.error(404, "there is nothing at this path"))
                        .handle(request);
    }

    // `orders` is partition 0 of its topic, and `orders:1` the next. An internal log has no number.
    private static OptionalInt number(String name) {
        String topic = PartitionNames.topic(name);
        if (!PartitionNames.isTopic(topic)) {
            return OptionalInt.empty();
        }
        return OptionalInt.of(
                name.equals(topic) ? 0 : Integer.parseInt(name.substring(topic.length() + 1)));
    }
}
