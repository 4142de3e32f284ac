package proglog.topics.cluster;

import io.grpc.Status;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import proglog.LogUnavailableException;
import proglog.text.ShellCommand;
import proglog.topics.catalogue.Catalogue;
import proglog.topics.catalogue.ClusterFormat;
import proglog.topics.catalogue.NodeEntries;
import proglog.topics.catalogue.RegistryChanges;
import proglog.topics.catalogue.Rejection;
import proglog.topics.cluster.NodeStatuses.Response;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.Change;
import proglog.topics.v1.Registry;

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
///
/// No partition opens before the cluster uses [ClusterFormat#OLDEST], so a node that is down holds
/// that format back only if it is known to be older. Any other stops at the format's first entry if
/// it returns with an older version.
public final class FormatGate {

    private static final Duration RESTART = Duration.ofMinutes(5);
    private static final String RESTART_ALL = "stop all nodes, and start the new version on all";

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

    /// Whether a node holds `format` back, and to ask it would not help: it has reported an earlier
    /// one, or it is down. Does not block.
    boolean isHeldBack(int format) {
        return formats().entrySet().stream()
                .filter(node -> node.getValue() < format)
                .anyMatch(node ->
                        node.getValue() != NodeStatuses.UNKNOWN_FORMAT
                                || reports.isDown(node.getKey()));
    }

    /// Rejects `change` if it raises the format to one that the cluster may not use. It may ask the
    /// nodes first, for a second at most.
    void admit(Change change) {
        int format = change.getFormat();
        if (format <= catalogue.state().getFormat()) {
            return;
        }
        if (format > ClusterFormat.OLDEST) {
            require(format);
        } else if (!mayUse(ClusterFormat.OLDEST)) {
            Map<String, Response> responses = reports.askMembers();
            // The change may be the one by which an operator gives an older node up.
            requireNoneOlder(RegistryChanges.after(registry(), change.getRegistry(), 0));
            responses.forEach(this::requireReportedOrDown);
            if (2 * responses.values().stream().filter(one -> one.report().isPresent()).count()
                    <= responses.size()) {
                throw new LogUnavailableException(
                        "a majority of the nodes has not reported its format yet");
            }
        }
    }

    private void requireNoneOlder(Registry registry) {
        formats(registry)
                .forEach((node, format) -> {
                    if (format != NodeStatuses.UNKNOWN_FORMAT && format < ClusterFormat.OLDEST) {
                        throw Rejection.failedPrecondition(tooOld(node, format));
                    }
                });
    }

    /// What to tell an operator of a `node` whose `format` is below [ClusterFormat#OLDEST].
    public static String tooOld(String node, int format) {
        return "%s has format %s, and this version runs only beside format %s or later: %s"
                .formatted(node, format, ClusterFormat.OLDEST, RESTART_ALL);
    }

    private void requireReportedOrDown(String node, Response response) {
        if (reports.format(node).isPresent()) {
            return;
        }
        if (response.status().getCode() == Status.Code.UNIMPLEMENTED) {
            throw Rejection.failedPrecondition(
                    "%s is still starting, or its version has no topics; in that case, %s"
                            .formatted(node, RESTART_ALL));
        }
        if (response.isLate() && !reports.isDown(node)) {
            throw new LogUnavailableException("%s has not reported its format yet".formatted(node));
        }
    }

    private Registry registry() {
        return catalogue.state().getRegistry();
    }

    // Asks the nodes first, for a second at most.
    private void require(int format) {
        if (mayUse(format)) {
            return;
        }
        var _ = reports.askAll(); // a node may have started a moment ago
        lagging(format)
                .ifPresent(node -> {
                    throw Rejection.failedPrecondition(obstacle(node, format));
                });
    }

    private Optional<String> lagging(int format) {
        return formats().entrySet().stream()
                .filter(node -> node.getValue() < format)
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private String obstacle(String node, int format) {
        String problem =
                reports.format(node).isPresent()
                        ? "is of an earlier version: upgrade all nodes"
                        : "does not say whether it is upgraded: all nodes must be up";
        String obstacle =
                "%s %s before the cluster first stores format %s".formatted(node, problem, format);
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
    public Map<String, Integer> formats() {
        return formats(registry());
    }

    private Map<String, Integer> formats(Registry registry) {
        CatalogueState all = catalogue.state();
        Map<String, Integer> formats = new TreeMap<>(reports.formatsOfAll());
        if (all.getFormat() >= ClusterFormat.OWN) {
            return formats;
        }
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
    public Map<String, Integer> knownFormats() {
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
}
