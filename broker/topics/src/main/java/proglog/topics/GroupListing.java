package proglog.topics;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.grpc.Reasons;
import proglog.logs.v1.ListGroupsRequest;
import proglog.logs.v1.ListGroupsResponse;
import proglog.text.VisibleText;
import proglog.topics.access.Need;
import proglog.topics.access.Permissions;
import proglog.topics.catalogue.Assignments;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.catalogue.Rejection;
import proglog.topics.groups.GroupDescriptions;
import proglog.topics.replicas.Routes;
import proglog.topics.v1.GroupPage;
import proglog.topics.v1.GroupQuery;
import proglog.topics.v1.LiveGroup;
import proglog.topics.v1.NodesGrpc;
import proglog.topics.v1.PartitionEntry;

/// Reads the consumer groups from their coordinator, and keeps what one caller may see.
record GroupListing(Routes routes, Permissions caller) {

    private static final Duration TIMEOUT = Duration.ofSeconds(6);
    private static final int MAX_NAME = 255; // the ACL caches its decision for each name

    /// Skips pages of hidden groups, so that a response never has to name a hidden group.
    ListGroupsResponse page(ListGroupsRequest request, Deadline deadline) {
        requireVisible(request.getName());
        Routes.Known known = routes.latest(deadline);
        Map<String, PartitionEntry> partitions = known.partitions();
        PartitionEntry store = partitions.get(PartitionNames.GROUPS);
        if (store == null) {
            return ListGroupsResponse.getDefaultInstance();
        }
        if (known.isStale()) {
            requireMajority(store);
        }
        GroupDescriptions descriptions =
                new GroupDescriptions(
                        partitions.values().stream().filter(this::seesPartition).toList());
        var query = GroupQuery.newBuilder().setName(request.getName()).setAfter(request.getAfter());
        var response = ListGroupsResponse.newBuilder().setHasMore(true);
        while (response.getHasMore() && response.getGroupsCount() == 0) {
            GroupPage page = read(store, query.build(), deadline.atMost(TIMEOUT));
            for (LiveGroup group : page.getGroupsList()) {
                String name = group.getGroup().getName();
                query.setAfter(name);
                if (seesGroup(name)) {
                    response.addGroups(descriptions.of(group));
                }
            }
            response.setHasMore(page.getHasMore());
        }
        return response.build();
    }

    // Clients would retry an UNAVAILABLE until their timeout.
    private void requireMajority(PartitionEntry store) {
        List<String> voters = Assignments.voters(store);
        List<String> down =
                voters.stream().filter(name -> routes.node().reports().of(name).isEmpty()).toList();
        if (!down.isEmpty() && 2 * down.size() >= voters.size()) {
            throw Rejection.failedPrecondition(
                    "the consumer groups cannot be read without a majority of the replicas of '%s': start %s"
                            .formatted(store.getName(), String.join(" or ", down)));
        }
    }

    static void requireName(String name) {
        if (name.length() > MAX_NAME) {
            throw new IllegalArgumentException(
                    "the name of a group has at most %s characters".formatted(MAX_NAME));
        }
    }

    private void requireVisible(String name) {
        requireName(name);
        if (!name.isEmpty() && !seesGroup(name)) {
            throw Status.PERMISSION_DENIED
                    .withDescription(
                            "the ACL grants neither consume nor manage on "
                                    + VisibleText.brief(Need.SEE_GROUP.object(name)))
                    .asRuntimeException();
        }
    }

    private boolean seesGroup(String name) {
        return caller.has(Need.SEE_GROUP, name);
    }

    private boolean seesPartition(PartitionEntry partition) {
        return caller.hasOnPartition(Need.SEE_TOPIC, partition.getName());
    }

    private GroupPage read(PartitionEntry store, GroupQuery query, Deadline deadline) {
        try {
            return NodesGrpc.newBlockingStub(routes.to(store, Routes.NODES_GROUP))
                    .withDeadlineAfter(Duration.ofNanos(deadline.remainingNanos()))
                    .readGroups(query);
        } catch (StatusRuntimeException failure) {
            throw new LogUnavailableException(
                    "the consumer groups cannot be read: " + Reasons.of(failure.getStatus()));
        }
    }
}
