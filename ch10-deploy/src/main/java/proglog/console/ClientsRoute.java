package proglog.console;

import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import proglog.http.Request;
import proglog.http.Response;
import proglog.kafka.RejectedRequests;
import proglog.kafka.faults.LiveFault;
import proglog.security.Authorizer;
import proglog.topics.access.Need;

/// `GET /console/clients?topic=<name>`: the live faults, and the requests of Kafka's clients that
/// the nodes have rejected. Without a name, those of all topics and of none. Thread-safe.
///
/// @param rejections of all nodes
record ClientsRoute(
        Supplier<List<LiveFault>> faults,
        Supplier<List<RejectedRequests>> rejections,
        Authorizer rules) {

    private record Clients(List<LiveFault> faults, List<RejectedRequests> rejections) {}

    static Response none() {
        return ConsoleJson.response(new Clients(List.of(), List.of()));
    }

    // A viewer that may only use a topic must not learn of other clients, or of their denials.
    Response read(Request request) {
        Viewer viewer = new Viewer(request, rules);
        if (!viewer.permissions().has(Need.INSPECT_NODE, "")) {
            return none();
        }
        String topic = request.query().getOrDefault("topic", List.of("")).getFirst();
        List<LiveFault> live =
                faults.get().stream()
                        .filter(one ->
                                topic.isEmpty()
                                        || one.topic().isEmpty()
                                        || one.topic().equals(topic))
                        .toList();
        List<RejectedRequests> rejected =
                rejections.get().stream()
                        .filter(one -> topic.isEmpty() || one.topic().equals(topic))
                        .filter(one ->
                                one.topic().isEmpty()
                                        || viewer.permissions().has(Need.SEE_TOPIC, one.topic()))
                        .collect(
                                Collectors.toMap(
                                        RejectedRequests::kind, one -> one, RejectedRequests::plus))
                        .values()
                        .stream()
                        .sorted(Comparator.comparingLong(RejectedRequests::lastMillis).reversed())
                        .toList();
        return ConsoleJson.response(new Clients(live, rejected));
    }
}
