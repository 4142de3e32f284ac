package proglog.named;

import io.grpc.Status;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import proglog.LogUnavailableException;
import proglog.ShellCommand;
import proglog.named.v1.CatalogueState;
import proglog.named.v1.Change;
import proglog.named.v1.Registry;

/// Decides whether the cluster may write a [ClusterFormat]. The [CatalogueEditor] proposes no
/// change that this gate has not admitted. Thread-safe.
///
/// A large cluster removes a node from the voters seconds after it falls silent, so the gate also
/// counts each other node that may return:
///
/// | a node that | counts until |
/// |---|---|
/// | has a replica | its replicas have moved |
/// | is in the registry | an operator drains it, or the registry drops it after a day |
/// | has only reported | an operator drains it, or it has been silent for five minutes |
final class FormatGate {

    private static final Duration RESTART = Duration.ofMinutes(5);

    private final Catalogue catalogue;
    private final NodeStatuses reports;
    private final Duration restart;
    // Each batch may ask the gate, and finding the holders takes a pass over all partitions.
    private volatile Holders holders = new Holders(CatalogueState.getDefaultInstance(), Set.of());

    private record Holders(CatalogueState of, Set<String> names) {}

    FormatGate(Catalogue catalogue, NodeStatuses reports) {
        this(catalogue, reports, RESTART);
    }

    /// @param restart how long a silent node counts that the catalogue does not name
    FormatGate(Catalogue catalogue, NodeStatuses reports, Duration restart) {
        this.catalogue = catalogue;
        this.reports = reports;
        this.restart = restart;
    }

    /// Whether the cluster uses `format`, or all nodes have reported it. Does not block.
    boolean mayUse(int format) {
        return catalogue.state().getFormat() >= format
                || (!reports.nodes().isEmpty() && lagging(format).isEmpty());
    }

    /// Rejects `change` if it needs a format that the cluster may not use.
    void admit(Change change) {
        int format = ClusterFormat.of(change);
        if (format > catalogue.state().getFormat()) {
            require(format, "data of format " + format);
        }
    }

    /// Fails unless the cluster may use `format`. Asks the nodes first, for a second at most.
    ///
    /// @param what needs the format, for the message
    void require(int format, String what) {
        if (mayUse(format)) {
            return;
        }
        var _ = reports.askAll(); // a node may have started a moment ago
        lagging(format)
                .ifPresent(node -> {
                    throw Rejection.failedPrecondition(obstacle(node, what));
                });
    }

    private Optional<String> lagging(int format) {
        return formats().entrySet().stream()
                .filter(node -> node.getValue() < format)
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private String obstacle(String node, String what) {
        String problem =
                reports.format(node).isPresent()
                        ? "is of an earlier version: upgrade all nodes"
                        : "does not say whether it is upgraded: all nodes must be up";
        String obstacle = "%s %s before the cluster first stores %s".formatted(node, problem, what);
        if (reports.of(node).isPresent()) {
            return obstacle;
        }
        String wayOut =
                reports.node(node).isPresent()
                        ? "start an upgraded node with its name and an empty data directory"
                        : "run "
                                + ShellCommand.of("proglog rebalance")
                                        .option("--without", node)
                                        .option("--yes");
        return "%s; if %s is gone permanently, %s".formatted(obstacle, node, wayOut);
    }

    /// The format of each node that counts, by name; [NodeStatuses#UNKNOWN_FORMAT] if it has
    /// reported none. Once the cluster uses the newest format, only the voters are of interest.
    Map<String, Integer> formats() {
        CatalogueState all = catalogue.state();
        Map<String, Integer> formats = new TreeMap<>(reports.formatsOfAll());
        if (all.getFormat() >= ClusterFormat.OWN) {
            return formats;
        }
        Registry registry = all.getRegistry();
        Stream<String> recent =
                reports.withFormat().stream().filter(name -> !reports.isSilentFor(name, restart));
        Stream<String> staying =
                Stream.concat(registry.getNodesMap().keySet().stream(), recent)
                        .filter(name -> !NodeEntries.isDraining(registry, name));
        Stream.concat(holders(all).stream(), staying)
                .forEach(name ->
                        formats.putIfAbsent(
                                name, reports.format(name).orElse(NodeStatuses.UNKNOWN_FORMAT)));
        return formats;
    }

    /// Like [#formats], without the nodes that have reported none.
    Map<String, Integer> knownFormats() {
        Map<String, Integer> known = formats();
        known.values().removeIf(format -> format == NodeStatuses.UNKNOWN_FORMAT);
        return known;
    }

    @SuppressWarnings("ReferenceEquality") // equals would compare all partitions
    private Set<String> holders(CatalogueState all) {
        Holders last = holders;
        if (last.of() != all) {
            last = new Holders(all, NodeEntries.holders(all));
            holders = last;
        }
        return last.names();
    }

    /// Fails unless the cluster may use format 0. A node from before it sends no reports, and would
    /// misread a command, or stop at it.
    void requireTopics() {
        if (catalogue.isInUse()) {
            return;
        }
        reports.askAll()
                .forEach((name, response) -> {
                    if (response.status().getCode() == Status.Code.UNIMPLEMENTED) {
                        throw Rejection.failedPrecondition(
                                "%s is of an earlier version, or still starting: upgrade all nodes first"
                                        .formatted(name));
                    }
                    if (response.isLate()) { // which the client retries
                        throw new LogUnavailableException(
                                "%s has not said yet whether it is upgraded: until the cluster has had a topic, all nodes must be up for this"
                                        .formatted(name));
                    }
                    if (response.report().isEmpty()) {
                        throw Rejection.failedPrecondition(
                                "%s does not say whether it is upgraded: until the cluster has had a topic, all nodes must be up for this"
                                        .formatted(name));
                    }
                });
    }
}
