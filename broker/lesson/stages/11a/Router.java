package mylog.broker;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import proglog.course.broker.Layout;
import proglog.course.broker.Network;
import proglog.course.broker.Reply;

/// Takes one program's requests to the leaders of their logs. For that program only.
final class Router {

    private final Network network;
    private final Map<String, String> leaders = new HashMap<>();
    private final Layout layout;
    private long stamps;

    Router(Network network) {
        this.network = network;
        this.layout = network.firstLayout();
    }

    /// A new one each time. A request keeps its stamp through all retries.
    Stamp stamp() {
        return new Stamp(network.id(), ++stamps);
    }

    List<String> partitions(String topic) {
        return layout.partitions(topic);
    }

    String partitionOf(String topic, String key) {
        List<String> all = partitions(topic);
        return all.get(Math.floorMod(key.hashCode(), all.size()));
    }

    /// Retries until `log` has applied `request`, which it may do more than once.
    Object call(String log, Object request) {
        while (true) {
            List<String> replicas = layout.replicas(log);
            int first = Math.max(0, replicas.indexOf(leaders.getOrDefault(log, "")));
            for (int i = 0; i < replicas.size(); i++) {
                String node = replicas.get((first + i) % replicas.size());
                Reply reply = network.call(node, log, request);
                if (reply instanceof Reply.Applied applied) {
                    leaders.put(log, node);
                    return Objects.requireNonNull(applied.response());
                }
            }
            network.sleep(2);
        }
    }
}
