package proglog.kafka.groups;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.NotCoordinatorException;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import proglog.topics.v1.Commit;

/// Lets a fault of `proglog dev` look at a group, and do to it what its error says. A node that
/// does not coordinate has no groups. Thread-safe.
public record GroupControl(Coordinator coordinator) {

    /// How a member takes part in rebalances.
    public enum Rebalancing {
        /// In the classic protocol, and it gives up all its partitions.
        EAGER,
        /// In the classic protocol, and it may keep partitions.
        COOPERATIVE,
        /// By the heartbeats of KIP-848.
        BY_HEARTBEAT
    }

    /// Empty if `group` has no such `member`.
    public Optional<Rebalancing> rebalancing(String group, String member) {
        return look(led ->
                led.findEpochGroup(group)
                        .flatMap(found -> found.find(member))
                        .map(one ->
                                one.isClassic()
                                        ? Rebalancing.COOPERATIVE
                                        : Rebalancing.BY_HEARTBEAT)
                        .or(() ->
                                classic(led, group, member)
                                        .map(found ->
                                                found.isEager()
                                                        ? Rebalancing.EAGER
                                                        : Rebalancing.COOPERATIVE)));
    }

    private static Optional<ConsumerGroup> classic(
            Coordinator.Term led, String group, String member) {
        return led.find(group)
                .filter(found ->
                        found.seats().stream().anyMatch(one -> one.member.getId().equals(member)));
    }

    /// The client ids of the members of `group`.
    public Set<String> clientIds(String group) {
        return look(led -> Optional.of(clientIds(led, group))).orElse(Set.of());
    }

    private static Set<String> clientIds(Coordinator.Term led, String group) {
        return Stream.concat(
                        led.findEpochGroup(group).stream()
                                .flatMap(found -> found.members().stream())
                                .map(one -> one.profile.getClientId()),
                        led.find(group).stream()
                                .flatMap(found -> found.seats().stream())
                                .map(one -> one.member.getClientId()))
                .collect(Collectors.toSet());
    }

    /// What `group` has committed, by the ids of partitions.
    public Map<Long, Commit> commits(String group) {
        return look(led -> Optional.of(led.stored(group).getCommitsMap())).orElse(Map.of());
    }

    /// Removes `member`, as the end of its session does.
    public void remove(String group, String member) {
        try {
            var _ =
                    new Departures(coordinator)
                            .leave(group, List.of(new MemberIdentity().setMemberId(member)));
        } catch (NotCoordinatorException _) {
            // so the member is unknown here
        }
    }

    /// Makes all members of the classic group of `member` join again.
    public void rebalance(String group, String member) {
        var _ =
                look(led -> {
                    classic(led, group, member).ifPresent(found -> found.rebalance(led.now()));
                    return Optional.empty();
                });
    }

    private <T> Optional<T> look(Function<Coordinator.Term, Optional<T>> question) {
        try {
            return coordinator.with(question);
        } catch (NotCoordinatorException _) {
            return Optional.empty();
        }
    }
}
