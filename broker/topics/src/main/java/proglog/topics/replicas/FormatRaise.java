package proglog.topics.replicas;

import io.grpc.StatusRuntimeException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.topics.catalogue.ClusterFormat;
import proglog.topics.catalogue.Rejection;
import proglog.topics.cluster.FormatGate;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.NodeReport;

/// Raises the stored format to [ClusterFormat#OLDEST] at a node's start, and tells the operator of
/// each node that is too old for that. Thread-safe.
///
/// The raise is an entry of the default log, so the entries before it are replayed as they were
/// first applied. An empty catalogue needs no entry: its first change brings the format.
final class FormatRaise {

    private static final Logger logger = LoggerFactory.getLogger(FormatRaise.class);

    private final ReplicaContext node;
    private final Set<String> named = ConcurrentHashMap.newKeySet(); // in the server log
    private volatile Optional<String> obstacle = Optional.empty();

    FormatRaise(ReplicaContext node) {
        this.node = node;
    }

    /// Whether the catalogue holds something, and is of an earlier format.
    boolean isDue() {
        CatalogueState all = node.catalogue().state();
        return all.getFormat() < ClusterFormat.OLDEST
                && !all.equals(CatalogueState.getDefaultInstance());
    }

    /// Returns once the node, whose catalogue is current, may rely on the format. Fails with a
    /// [proglog.CommitLogException] before that, and then the caller retries.
    void run() {
        try {
            if (isDue()) {
                node.registry().use(ClusterFormat.OLDEST, Deadline.never());
            } else if (node.catalogue().state().getFormat() < ClusterFormat.OLDEST) {
                node.reports()
                        .peekAtMembers()
                        .forEach((name, response) ->
                                response.report().ifPresent(its -> requireNotOlder(name, its)));
            }
            obstacle = Optional.empty();
        } catch (StatusRuntimeException rejection) {
            String reason = String.valueOf(rejection.getStatus().getDescription());
            obstacle = Optional.of(reason);
            throw new LogUnavailableException(reason, rejection);
        }
    }

    private void requireNotOlder(String name, NodeReport report) {
        reported(name, report);
        if (report.getFormat() < ClusterFormat.OLDEST) {
            throw Rejection.failedPrecondition(FormatGate.tooOld(name, report.getFormat()));
        }
    }

    /// Which node has made the last [#run] fail, and what to do; empty if none has.
    Optional<String> obstacle() {
        return obstacle;
    }

    /// Logs an error at the first `report` in which the node `name` is too old.
    void reported(String name, NodeReport report) {
        if (report.getFormat() >= ClusterFormat.OLDEST) {
            named.remove(name);
        } else if (named.add(name)) {
            logger.error(FormatGate.tooOld(name, report.getFormat()));
        }
    }
}
