package proglog.kafka.groups;

import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.protocol.Errors;
import proglog.Deadline;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.KafkaErrors;
import proglog.topics.GroupsPartition;
import proglog.topics.MetadataCache;
import proglog.topics.access.Need;

/// Lists the groups, of which only the coordinator has any. Thread-safe.
public record ListGroupsApi(
        MetadataCache metadata, GroupsPartition groups, Coordinator coordinator) {

    // A tool asks every broker, and must not take an election for an empty list.
    public ListGroupsResponseData list(ListGroupsRequestData request, Caller caller) {
        if (groups.led().isEmpty()) {
            if (KafkaErrors.ofGroup(() -> KafkaErrors.requireCurrent(metadata)).isFailure()) {
                throw Errors.COORDINATOR_LOAD_IN_PROGRESS.exception();
            }
            if (groups.exists()
                    && groups.coordinator(Deadline.after(Duration.ZERO))
                            .filter(leader -> !leader.name().equals(metadata.self()))
                            .isEmpty()) {
                throw Errors.COORDINATOR_LOAD_IN_PROGRESS.exception();
            }
            return new ListGroupsResponseData();
        }
        return new ListGroupsResponseData()
                .setGroups(
                        GroupSummaries.listed(coordinator).stream()
                                .filter(group ->
                                        caller.has(Need.LIST_EVERYTHING)
                                                || caller.has(Need.SEE_GROUP, group.groupId()))
                                .filter(group -> passes(request.statesFilter(), group.groupState()))
                                .filter(group -> passes(request.typesFilter(), group.groupType()))
                                .toList());
    }

    private static boolean passes(List<String> filter, String value) {
        return filter.isEmpty()
                || filter.stream().map(String::strip).anyMatch(value::equalsIgnoreCase);
    }
}
