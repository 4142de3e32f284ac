package proglog.kafka.admin;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.message.ElectLeadersResponseData.ReplicaElectionResult;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData.OngoingPartitionReassignment;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData.OngoingTopicReassignment;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import proglog.Deadline;
import proglog.kafka.network.Brokers;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.KafkaErrors;
import proglog.kafka.protocol.Limits;
import proglog.loadbalance.FanOut;
import proglog.text.ShellCommand;
import proglog.text.VisibleText;
import proglog.topics.ClusterAdmin;
import proglog.topics.MetadataCache;
import proglog.topics.access.Need;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry;
import proglog.topics.v1.ReplicaEntry.Phase;

/// Elects preferred leaders, and lists the replicas that are being moved. Thread-safe.
record ReplicasApi(MetadataCache metadata, ClusterAdmin admin) {

    private static final Duration POLL_PERIOD = Duration.ofMillis(20);

    private record Election(
            PartitionEntry partition, ElectLeadersResponseData.PartitionResult result) {}

    /// Starts the elections, many at a time, and then waits for them together.
    ElectLeadersResponseData elect(ElectLeadersRequestData request, Caller caller) {
        caller.require(Need.MOVE_SOME_TOPIC);
        boolean isUnclean = request.electionType() == ElectionType.UNCLEAN.value;
        if (!isUnclean && request.electionType() != ElectionType.PREFERRED.value) {
            throw Errors.INVALID_REQUEST.exception(
                    "the election type must be preferred or unclean");
        }
        KafkaErrors.requireCurrent(metadata);
        var selected =
                PartitionSelection.of(
                        request.topicPartitions(), one -> one.topic(), one -> one.partitions());
        var response = new ElectLeadersResponseData();
        List<Election> needed = new ArrayList<>();
        for (var topic : selected.resolve(metadata, caller).entrySet()) {
            var ofTopic = new ReplicaElectionResult().setTopic(topic.getKey());
            response.replicaElectionResults().add(ofTopic);
            for (int index : topic.getValue()) {
                var result = new ElectLeadersResponseData.PartitionResult().setPartitionId(index);
                ApiError error =
                        KafkaErrors.ofTopic(() -> {
                            caller.require(Need.MOVE_TOPIC, topic.getKey());
                            caller.meet(topic.getKey(), index);
                            needed.add(
                                    new Election(
                                            electable(topic.getKey(), index, isUnclean), result));
                        });
                result.setErrorCode(error.error().code()).setErrorMessage(error.message());
                if (selected.named().isPresent() || !error.is(Errors.ELECTION_NOT_NEEDED)) {
                    ofTopic.partitionResult().add(result);
                }
            }
        }
        Deadline deadline =
                Deadline.after(
                        Duration.ofMillis(
                                Math.clamp(request.timeoutMs(), 0, Limits.IDLE.toMillis())));
        await(FanOut.CALLS.map(needed, one -> start(one, deadline)), deadline);
        return response;
    }

    // After the deadline, a leader is left to hand over by itself.
    private Election start(Election election, Deadline deadline) {
        if (!deadline.hasPassed()) {
            admin.electPreferredLeader(election.partition());
        }
        return election;
    }

    // With Kafka's words, which kafka-leader-election prints.
    private RuntimeException unknown(String topic, int index) {
        if (!metadata.seemsCurrent()) {
            return KafkaErrors.unknown(metadata);
        }
        return Errors.UNKNOWN_TOPIC_OR_PARTITION.exception(
                metadata.partition(topic, 0).isEmpty()
                        ? "No such topic as " + VisibleText.brief(topic)
                        : "No such partition as %s-%s".formatted(topic, index));
    }

    private PartitionEntry electable(String topic, int index, boolean isUnclean) {
        PartitionEntry partition =
                metadata.partition(topic, index).orElseThrow(() -> unknown(topic, index));
        if (isUnclean ? metadata.leader(partition).isPresent() : hasPreferredLeader(partition)) {
            throw Errors.ELECTION_NOT_NEEDED.exception();
        }
        if (isUnclean) {
            throw Errors.ELIGIBLE_LEADERS_NOT_AVAILABLE.exception(
                    "Proglog has no unclean election: start a majority of the replicas, or accept"
                            + " the loss of records with proglog log recover");
        }
        if (!metadata.inSync(partition).contains(preferred(partition))) {
            throw Errors.PREFERRED_LEADER_NOT_AVAILABLE.exception(
                    "the replica on %s is not in sync; see %s"
                            .formatted(
                                    preferred(partition),
                                    ShellCommand.of("proglog log describe")
                                            .argument(partition.getName())));
        }
        return partition;
    }

    private void await(List<Election> started, Deadline deadline) {
        List<Election> pending = new ArrayList<>(started);
        var _ =
                deadline.poll(
                        POLL_PERIOD,
                        () -> {
                            pending.removeIf(election -> hasPreferredLeader(election.partition()));
                            return pending.isEmpty();
                        });
        for (Election late : pending) {
            late.result()
                    .setErrorCode(Errors.REQUEST_TIMED_OUT.code())
                    .setErrorMessage(
                            "the preferred replica does not lead yet; it takes over once it has"
                                    + " caught up");
        }
    }

    private static String preferred(PartitionEntry partition) {
        return partition.getReplicas(0).getNode();
    }

    private boolean hasPreferredLeader(PartitionEntry partition) {
        return metadata.leader(partition)
                .filter(leader -> leader.name().equals(preferred(partition)))
                .isPresent();
    }

    // Kafka needs Describe on the cluster. `kafka-topics --describe` sends this request too, so
    // here
    // it is enough to see the topics, whose metadata names the same replicas.
    ListPartitionReassignmentsResponseData reassignments(
            ListPartitionReassignmentsRequestData request, Caller caller) {
        KafkaErrors.requireCurrent(metadata);
        Brokers brokers = Brokers.of(metadata);
        var response = new ListPartitionReassignmentsResponseData().setErrorMessage(null);
        var selected =
                PartitionSelection.of(
                        request.topics(), one -> one.name(), one -> one.partitionIndexes());
        Map<String, Set<Integer>> wanted = selected.resolve(metadata, caller);
        if (wanted.isEmpty() || !wanted.keySet().stream().allMatch(caller::sees)) {
            caller.require(Need.SEE_CLUSTER);
        }
        for (var topic : wanted.entrySet()) {
            if (!caller.has(Need.LIST_EVERYTHING)) {
                caller.requireToSee(topic.getKey());
            }
            var ofTopic = new OngoingTopicReassignment().setName(topic.getKey());
            for (int index : topic.getValue()) {
                metadata.partition(topic.getKey(), index)
                        .flatMap(partition -> reassignment(partition, brokers))
                        .ifPresent(one -> ofTopic.partitions().add(one.setPartitionIndex(index)));
            }
            if (!ofTopic.partitions().isEmpty()) {
                response.topics().add(ofTopic);
            }
        }
        return response;
    }

    /// Returns empty unless a replica of `partition` is leaving. A replica that joins on its own
    /// makes up for a missing one, and Kafka's tools would not count it if it were listed here.
    static Optional<OngoingPartitionReassignment> reassignment(
            PartitionEntry partition, Brokers brokers) {
        var move = new OngoingPartitionReassignment();
        for (ReplicaEntry replica : partition.getReplicasList()) {
            int broker = brokers.id(replica.getNode());
            move.replicas().add(broker);
            if (replica.getIsLeaving()) {
                move.removingReplicas().add(broker);
            } else if (replica.getPhase() == Phase.PHASE_FENCED
                    || replica.getPhase() == Phase.PHASE_JOINING) {
                move.addingReplicas().add(broker);
            }
        }
        return move.removingReplicas().isEmpty() ? Optional.empty() : Optional.of(move);
    }
}
