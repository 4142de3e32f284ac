package proglog.course.client;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import proglog.v1.GetServersResponse;

/// The responses of one round, and what a resolver may report after them. For one thread.
final class Tally {

    static final String ERROR = "an error";

    /// A response to `GetServers`.
    ///
    /// @param leader counts only if it is among `servers`
    record Reply(List<String> servers, String leader) {

        Stream<String> named() {
            return servers.stream().filter(leader::equals);
        }

        GetServersResponse of(Network network) {
            var response = GetServersResponse.newBuilder();
            for (String name : servers) {
                var server = response.addServersBuilder().setId(name);
                server.setRpcAddr(network.address(name)).setIsLeader(name.equals(leader));
            }
            return response.build();
        }

        String text() {
            return Tally.text(servers, List.of(leader));
        }

        /// For a step, since a mistake may depend on the order.
        List<String> inOrder() {
            return servers.stream().map(one -> one + (one.equals(leader) ? " leads" : "")).toList();
        }
    }

    private final List<Reply> replies = new ArrayList<>();

    void add(Reply reply) {
        replies.add(reply);
    }

    /// Whether `report` is what a resolver says that stops at the first response.
    boolean isFirst(String report) {
        return !replies.isEmpty()
                && replies.getLast().text().equals(report)
                && replies.reversed().stream().skip(1).allMatch(one -> one.servers().isEmpty());
    }

    /// Whether some response has listed the servers of `report`, whoever leads.
    boolean wasListed(String report) {
        String servers = report.replace(" leads", "");
        return replies.stream().anyMatch(one -> text(one.servers(), List.of()).equals(servers));
    }

    /// What may be reported by a count; nothing while `missing` responses can change the outcome.
    /// It is only advice to treat an empty list as a failure.
    List<String> reports(int missing) {
        List<Reply> listing = replies.stream().filter(one -> !one.servers().isEmpty()).toList();
        return Stream.concat(reports(listing, missing), reports(replies, missing)).toList();
    }

    private static Stream<String> reports(List<Reply> replies, int missing) {
        if (replies.isEmpty()) {
            return missing == 0 ? Stream.of(ERROR) : Stream.empty();
        }
        List<List<String>> lists = replies.stream().map(Reply::servers).toList();
        return lists.stream()
                .filter(list -> Collections.frequency(lists, list) >= rivals(lists, list) + missing)
                .flatMap(list -> reports(replies, list, missing));
    }

    private static int rivals(List<List<String>> lists, List<String> list) {
        var others = lists.stream().filter(other -> !other.equals(list));
        return others.mapToInt(other -> Collections.frequency(lists, other)).max().orElse(0);
    }

    // Servers outside the list vote too, so two may have enough votes. The lesson leaves that open.
    private static Stream<String> reports(List<Reply> replies, List<String> list, int missing) {
        List<String> named = replies.stream().flatMap(Reply::named).toList();
        int half = list.size() / 2;
        List<String> leaders =
                list.stream().filter(one -> Collections.frequency(named, one) > half).toList();
        if (leaders.size() > 1) {
            var some = Stream.concat(leaders.stream().map(List::of), Stream.of(leaders));
            return Stream.concat(some, Stream.of(List.<String>of())).map(one -> text(list, one));
        }
        int most = list.stream().mapToInt(one -> Collections.frequency(named, one)).max().orElse(0);
        boolean isOpen = leaders.isEmpty() && !list.isEmpty() && most + missing > half;
        return isOpen ? Stream.empty() : Stream.of(text(list, leaders));
    }

    private static String text(List<String> servers, List<String> leaders) {
        var texts = servers.stream().map(one -> one + (leaders.contains(one) ? " leads" : ""));
        return String.join(", ", texts.sorted().toList());
    }
}
