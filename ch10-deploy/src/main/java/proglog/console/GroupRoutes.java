package proglog.console;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import proglog.Deadline;
import proglog.http.Filter;
import proglog.http.Request;
import proglog.http.Response;
import proglog.logs.v1.GroupInfo;
import proglog.logs.v1.ListGroupsRequest;
import proglog.logs.v1.ListGroupsResponse;
import proglog.observability.AdminServer;
import proglog.security.Authorizer;
import proglog.topics.TopicServer;

/// `/console/groups[?topic=NAME]` lists the consumer groups, and `/console/group?name=NAME`
/// describes one. A group's name is a parameter because it may have any character. Thread-safe.
record GroupRoutes(TopicServer logs, Authorizer rules) {

    private static final Duration TIMEOUT = Duration.ofSeconds(6);

    private record Groups(List<GroupView.Summary> groups) {}

    /// The list of a node without topics.
    static Response none() {
        return ConsoleJson.response(new Groups(List.of()));
    }

    void addTo(AdminServer admin, Filter guard) {
        admin.route(
                "/console/groups",
                ConsoleRoutes.reading(guard, LogResponses.explained(this::list)));
        admin.route(
                "/console/group",
                ConsoleRoutes.reading(guard, LogResponses.explained(this::describe)));
    }

    private Response list(Request request) {
        if (!logs.topics().admin().supportsTopics()) {
            return none();
        }
        String topic = RecordQuery.one(request.query(), "topic", "");
        Viewer viewer = new Viewer(request, rules);
        TopicList topics = TopicList.of(logs, viewer);
        Deadline deadline = Deadline.after(TIMEOUT);
        List<GroupView.Summary> groups = new ArrayList<>();
        ListGroupsRequest.Builder next = ListGroupsRequest.newBuilder();
        ListGroupsResponse page;
        do {
            page = logs.groups(next.build(), viewer.permissions(), deadline);
            for (GroupInfo group : page.getGroupsList()) {
                groups.add(
                        GroupView.of(group, topics, one -> topic.isEmpty() || topic.equals(one))
                                .group());
                next.setAfter(group.getName());
            }
        } while (page.getHasMore());
        groups.removeIf(group -> !topic.isEmpty() && group.topics().isEmpty());
        return ConsoleJson.response(new Groups(groups));
    }

    private Response describe(Request request) {
        String name = request.query().getOrDefault("name", List.of("")).getFirst();
        Viewer viewer = new Viewer(request, rules);
        ListGroupsRequest one = ListGroupsRequest.newBuilder().setName(name).build();
        return logs
                .groups(one, viewer.permissions(), Deadline.after(TIMEOUT))
                .getGroupsList()
                .stream()
                .filter(group -> group.getName().equals(name))
                .findFirst()
                .map(group ->
                        ConsoleJson.response(
                                GroupView.of(group, TopicList.of(logs, viewer), _ -> true)))
                .orElseGet(() -> Response.error(404, "there is no such consumer group"));
    }
}
