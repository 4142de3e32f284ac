package proglog.console;

import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import proglog.consensus.ClusterNode;
import proglog.consensus.PeerNetwork;
import proglog.console.v1.GetRejectionsRequest;
import proglog.console.v1.GetSettingsRequest;
import proglog.console.v1.GetStatusRequest;
import proglog.console.v1.NodesGrpc;
import proglog.kafka.RejectedRequests;

/// Requests the status, the settings and the rejections of other nodes. Thread-safe.
final class PeerStatusClient {

    /// A node that has responded so far gets longer: it may only be slow. One that is gone must not
    /// hold up every poll.
    private static final Duration TIMEOUT = Duration.ofMillis(1500);

    private static final Duration TIMEOUT_IF_GONE = Duration.ofMillis(400);
    private static final Duration SETTINGS_TIMEOUT = Duration.ofSeconds(5);

    private final PeerNetwork network;
    private final ConsoleAddresses consoles;
    private final Set<String> gone = ConcurrentHashMap.newKeySet();

    PeerStatusClient(PeerNetwork network, ConsoleAddresses consoles) {
        this.network = network;
        this.consoles = consoles;
    }

    /// The status of those `nodes` that respond in time, by name.
    Map<String, NodeStatus> statuses(List<ClusterNode> nodes) throws InterruptedException {
        List<Callable<Optional<NodeStatus>>> requests = new ArrayList<>();
        nodes.forEach(node -> requests.add(() -> ask(node)));
        Map<String, NodeStatus> responses = new TreeMap<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Optional<NodeStatus>> response : threads.invokeAll(requests)) {
                response.get().ifPresent(status -> responses.put(status.name(), status));
            }
        } catch (ExecutionException failure) {
            throw new IllegalStateException("a status request failed unexpectedly", failure);
        }
        gone.clear();
        nodes.stream()
                .map(ClusterNode::name)
                .filter(name -> !responses.containsKey(name))
                .forEach(gone::add);
        responses.values().forEach(status -> consoles.add(status.console()));
        return responses;
    }

    private Optional<NodeStatus> ask(ClusterNode node) {
        try {
            return Optional.of(
                    StatusCodec.decode(
                            stub(node)
                                    .getStatus(
                                            GetStatusRequest.newBuilder()
                                                    .setConsole(consoles.self())
                                                    .build())));
        } catch (StatusRuntimeException _) {
            return Optional.empty(); // the page shows the node as gone
        }
    }

    /// The settings of `node`. Throws a [StatusRuntimeException] if it does not respond in time, or
    /// has a version that does not tell them.
    List<SettingView> settings(ClusterNode node) {
        return StatusCodec.decode(
                stub(node, SETTINGS_TIMEOUT).getSettings(GetSettingsRequest.getDefaultInstance()));
    }

    /// The rejections of `node`; none if it does not respond in time, or has a version that does
    /// not tell them.
    List<RejectedRequests> rejections(ClusterNode node) {
        try {
            return stub(node)
                    .getRejections(GetRejectionsRequest.getDefaultInstance())
                    .getRejectionsList()
                    .stream()
                    .map(StatusCodec::decode)
                    .toList();
        } catch (StatusRuntimeException _) {
            return List.of();
        }
    }

    private NodesGrpc.NodesBlockingStub stub(ClusterNode node) {
        return stub(node, gone.contains(node.name()) ? TIMEOUT_IF_GONE : TIMEOUT);
    }

    private NodesGrpc.NodesBlockingStub stub(ClusterNode node, Duration timeout) {
        return NodesGrpc.newBlockingStub(network.channel(node.raftAddress()))
                .withDeadlineAfter(timeout);
    }
}
