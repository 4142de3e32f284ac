package proglog.kafka.groups;

import io.grpc.Status;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import proglog.CommitLogException;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.kafka.protocol.Limits;
import proglog.text.VisibleText;
import proglog.topics.v1.Group;
import proglog.topics.v1.GroupDeletion;

/// Deletes consumer groups and their offsets, for Kafka's port and for `logs.v1.Logs`. A deletion
/// is checked and proposed in one step, so that no member joins in between. It includes the offsets
/// that are pending in transactions. Thread-safe.
record GroupDeletions(Coordinator coordinator) {

    /// Makes a deletion for `logs.v1.Logs`, and fails as its calls do.
    void serve(GroupDeletion deletion) {
        try {
            if (deletion.getTopicsCount() == 0) {
                deleteGroup(deletion.getGroup());
            } else {
                deleteOffsets(deletion.getGroup(), deletion.getTopicsMap());
            }
        } catch (ApiException rejection) {
            String group = "consumer group '%s'".formatted(VisibleText.brief(deletion.getGroup()));
            throw switch (Errors.forException(rejection)) {
                case GROUP_ID_NOT_FOUND ->
                        Status.NOT_FOUND
                                .withDescription("there is no " + group)
                                .asRuntimeException();
                case NON_EMPTY_GROUP, GROUP_SUBSCRIBED_TO_TOPIC ->
                        Status.FAILED_PRECONDITION
                                .withDescription(
                                        "the %s has members: %s"
                                                .formatted(group, rejection.getMessage()))
                                .asRuntimeException();
                default -> new LogUnavailableException("the group coordinator has changed");
            };
        }
    }

    /// Deletes the group `name`, which must have no members.
    void deleteGroup(String name) {
        Group deletion = Group.newBuilder().setName(name).setIsDeleted(true).build();
        withPending(deletion, deletePending -> deleteGroup(deletion, deletePending));
    }

    private void withPending(Group deletion, Consumer<Runnable> deleter) {
        coordinator
                .transactions()
                .ifPresentOrElse(
                        all ->
                                all.deleteOffsets(
                                        deletion, deleter, Deadline.after(Limits.PATIENCE)),
                        () -> deleter.accept(() -> {}));
    }

    /// Whether an open transaction has offsets of the group `name`.
    boolean hasPending(String name) {
        return coordinator
                .transactions()
                .filter(all -> !all.pendingOffsets(name).isEmpty())
                .isPresent();
    }

    private void deleteGroup(Group deletion, Runnable deletePending) {
        String name = deletion.getName();
        CompletableFuture<?> deleted =
                coordinator.with(led -> {
                    if (led.findEpochGroup(name).isEmpty()
                            && led.find(name).isEmpty()
                            && !hasPending(name)) {
                        throw Errors.GROUP_ID_NOT_FOUND.exception();
                    }
                    if (led.hasMembers(name)) {
                        throw hasMembers();
                    }
                    // If the deletion failed, the last member would stay in the stored
                    // group.
                    if (led.findEpochGroup(name).filter(group -> !group.isUnused()).isPresent()) {
                        throw Errors.COORDINATOR_LOAD_IN_PROGRESS.exception();
                    }
                    deletePending.run();
                    return led.change(deletion.toBuilder());
                });
        try {
            var _ = Deadline.after(Limits.PATIENCE).await(deleted);
        } catch (CommitLogException failure) {
            coordinator.resign();
            throw failure;
        }
    }

    /// Deletes the offsets of the group `name` in some partitions, all or none.
    ///
    /// @param topics the topic of each of those partitions, by the partition's id
    void deleteOffsets(String name, Map<Long, String> topics) {
        Group deletion = Group.newBuilder().setName(name).addAllForgotten(topics.keySet()).build();
        withPending(deletion, deletePending -> deleteOffsets(deletion, topics, deletePending));
    }

    private void deleteOffsets(Group deletion, Map<Long, String> topics, Runnable deletePending) {
        CompletableFuture<?> deleted =
                coordinator.with(led -> {
                    Predicate<String> subscribed = subscribed(led, deletion.getName());
                    topics.values().forEach(topic -> requireUnsubscribed(topic, subscribed));
                    deletePending.run();
                    return led.change(deletion.toBuilder());
                });
        var _ = Deadline.after(Limits.PATIENCE).await(deleted);
    }

    /// Whether the members of the group `name` subscribe to a topic. Fails if they are not
    /// consumers. As in Kafka, a consumer whose subscription cannot be decoded has every topic.
    Predicate<String> subscribed(Coordinator.Term led, String name) {
        Optional<EpochGroup> newer = led.findEpochGroup(name);
        if (newer.isPresent()) {
            return newer.get().subscribed()::contains;
        }
        if (led.find(name).isEmpty() && hasPending(name)) {
            return _ -> false;
        }
        ConsumerGroup group = led.find(name, Errors.GROUP_ID_NOT_FOUND);
        Optional<Set<String>> topics = CommitsApi.subscribed(group.subscriptions());
        if (topics.isEmpty()
                && !group.generation().getProtocolType().equals(ConsumerProtocol.PROTOCOL_TYPE)) {
            throw hasMembers();
        }
        return topic -> topics.map(all -> all.contains(topic)).orElse(true);
    }

    static void requireUnsubscribed(String topic, Predicate<String> subscribed) {
        if (subscribed.test(topic)) {
            throw Errors.GROUP_SUBSCRIBED_TO_TOPIC.exception(
                    "stop the group's consumers of the topic first");
        }
    }

    private static ApiException hasMembers() {
        return Errors.NON_EMPTY_GROUP.exception("stop the group's members first");
    }
}
