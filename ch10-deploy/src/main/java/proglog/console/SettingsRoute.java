package proglog.console;

import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import proglog.consensus.ClusterNode;
import proglog.http.Request;
import proglog.http.Response;

/// `GET /console/settings?node=<name>`: the settings of a node; without a name, of this one.
/// Thread-safe.
///
/// @param self this node's name
/// @param own this node's settings
/// @param voters the nodes of the cluster
/// @param peers asks another node; throws a [StatusRuntimeException] without a response
record SettingsRoute(
        String self,
        List<SettingView> own,
        Supplier<List<ClusterNode>> voters,
        Function<ClusterNode, List<SettingView>> peers) {

    /// @param node the node
    /// @param settings its settings
    private record Settings(String node, List<SettingView> settings) {}

    Response read(Request request) {
        String name = request.query().getOrDefault("node", List.of(self)).getFirst();
        if (name.equals(self)) {
            return ConsoleJson.response(new Settings(self, own));
        }
        Optional<ClusterNode> node =
                voters.get().stream().filter(one -> one.name().equals(name)).findAny();
        return node.map(this::ask)
                .orElseGet(() -> Response.error(404, "the cluster has no such node"));
    }

    private Response ask(ClusterNode node) {
        try {
            return ConsoleJson.response(new Settings(node.name(), peers.apply(node)));
        } catch (StatusRuntimeException failure) {
            return Response.error(
                    503,
                    "%s has not sent its settings: %s"
                            .formatted(node.name(), failure.getStatus().getCode()));
        }
    }
}
