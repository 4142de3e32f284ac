package proglog.torture;

import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import proglog.CommitLogException;
import proglog.LogUnavailableException;
import proglog.cluster.v1.ListPositionsRequest;
import proglog.cluster.v1.StoredPosition;
import proglog.loadbalance.Message;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.LogsGrpc;
import proglog.torture.progress.Patience;

/// Compares the partitions and groups of a restored node with the ledger. For one thread only.
///
/// @param client a client of the restored node
record RestoredPartitions(Proglog client, RunFigures figures, Patience patience) {

    /// The first difference from `expected`.
    Optional<String> compare(List<PartitionLedger.Expected> expected) throws InterruptedException {
        for (PartitionLedger.Expected log : expected) {
            try {
                var _ = patience.await(() -> isServed(log.name()));
                Optional<String> difference = compare(log);
                if (difference.isPresent()) {
                    return difference;
                }
            } catch (CommitLogException | IllegalArgumentException failure) {
                return Optional.of("%s cannot be read: %s".formatted(log.name(), failure));
            }
        }
        return Optional.empty();
    }

    private Optional<String> compare(PartitionLedger.Expected log) throws InterruptedException {
        if (log.name().equals(CompactedTopic.NAME)) {
            figures.count("compacted topics compared in restored backups");
            return CompactedTopic.compareRestored(client.log(log.name()), log.end());
        }
        List<Message> records = PartitionOperator.readAll(client.log(log.name()), patience);
        var _ = patience.await(() -> log.compare(positions(log.name())).isEmpty());
        figures.count("partitions compared in restored backups");
        log.positions()
                .keySet()
                .forEach(name ->
                        figures.count(
                                "positions of %s compared in restored backups".formatted(name)));
        return log.compare(records.stream().map(Message::value).toList())
                .or(() -> log.compare(positions(log.name())));
    }

    private Map<String, Long> positions(String name) {
        try {
            return LogsGrpc.newBlockingStub(client.channel())
                    .withInterceptors(NodeConnections.naming(name))
                    .withDeadlineAfter(Patience.FAILOVER)
                    .listPositions(ListPositionsRequest.getDefaultInstance())
                    .getPositionsList()
                    .stream()
                    .filter(position -> !position.getIsReplaced())
                    .collect(
                            Collectors.toMap(
                                    StoredPosition::getName, StoredPosition::getOffset, Math::min));
        } catch (StatusRuntimeException _) {
            return Map.of();
        }
    }

    private boolean isServed(String name) {
        try {
            var _ = client.log(name).offsets();
            return true;
        } catch (LogUnavailableException _) { // the node is still opening its replicas
            return false;
        }
    }
}
