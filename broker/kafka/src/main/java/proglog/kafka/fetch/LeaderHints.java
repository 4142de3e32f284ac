package proglog.kafka.fetch;

import com.google.common.base.Suppliers;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import proglog.kafka.network.Arrival;
import proglog.kafka.network.Brokers;
import proglog.topics.MetadataCache;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.v1.PartitionEntry;

/// Names the present leaders in one response, so that a client which has come to the wrong node
/// need not wait for metadata (KIP-951). Not thread-safe.
///
/// After a hint, a client ignores all metadata with a lower leader epoch. So a hint has what
/// Metadata would say, a leader with the term in which it was elected, and no later leader has a
/// lower term. But the terms of a new topic start over, so there is no hint for a partition that is
/// deleted, nor from a node that may have missed the deletion.
public final class LeaderHints {

    private static final short IN_PRODUCE_FROM = 10;
    private static final short IN_FETCH_FROM = 16;

    private final MetadataCache metadata;
    private final short version;
    private final Supplier<Optional<Brokers>> brokers; // most responses need none

    private record Hint(Node leader, int epoch) {}

    public LeaderHints(MetadataCache metadata, Arrival arrival, short version) {
        this.metadata = metadata;
        this.version = version;
        this.brokers =
                Suppliers.memoize(() ->
                        metadata.seemsCurrent()
                                ? Optional.of(Brokers.of(metadata, arrival))
                                : Optional.empty());
    }

    /// Adds a hint to `result`, a part of `response`, if its error calls for one.
    public void add(
            PartitionEntry partition,
            PartitionProduceResponse result,
            ProduceResponseData response) {
        if (version < IN_PRODUCE_FROM
                || result.errorCode() != Errors.NOT_LEADER_OR_FOLLOWER.code()) {
            return;
        }
        find(partition, result.index())
                .ifPresent(hint -> {
                    Node leader = hint.leader();
                    result.currentLeader().setLeaderId(leader.id()).setLeaderEpoch(hint.epoch());
                    if (response.nodeEndpoints().find(leader.id()) == null) {
                        response.nodeEndpoints()
                                .add(
                                        new ProduceResponseData.NodeEndpoint()
                                                .setNodeId(leader.id())
                                                .setHost(leader.host())
                                                .setPort(leader.port())
                                                .setRack(leader.rack()));
                    }
                });
    }

    /// The same for a fetch.
    void add(PartitionEntry partition, PartitionData result, FetchResponseData response) {
        if (version < IN_FETCH_FROM
                || (result.errorCode() != Errors.NOT_LEADER_OR_FOLLOWER.code()
                        && result.errorCode() != Errors.FENCED_LEADER_EPOCH.code())) {
            return;
        }
        find(partition, result.partitionIndex())
                .ifPresent(hint -> {
                    Node leader = hint.leader();
                    result.currentLeader().setLeaderId(leader.id()).setLeaderEpoch(hint.epoch());
                    if (response.nodeEndpoints().find(leader.id()) == null) {
                        response.nodeEndpoints()
                                .add(
                                        new FetchResponseData.NodeEndpoint()
                                                .setNodeId(leader.id())
                                                .setHost(leader.host())
                                                .setPort(leader.port())
                                                .setRack(leader.rack()));
                    }
                });
    }

    private Optional<Hint> find(PartitionEntry partition, int index) {
        return metadata.partition(PartitionNames.topic(partition.getName()), index)
                .filter(now -> now.getId() == partition.getId())
                .flatMap(metadata::leader)
                .flatMap(leader -> brokers.get().flatMap(all -> hint(leader, all)));
    }

    // A leader that lacks the client's listener has no address.
    private static Optional<Hint> hint(MetadataCache.Leader leader, Brokers brokers) {
        String name = leader.name();
        return brokers.address(name)
                .map(at -> new Node(brokers.id(name), at.host(), at.port(), brokers.rack(name)))
                .map(node -> new Hint(node, (int) leader.term()));
    }
}
