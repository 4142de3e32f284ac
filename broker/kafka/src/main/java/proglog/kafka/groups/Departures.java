package proglog.kafka.groups;

import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.LeaveGroupResponseData.MemberResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import proglog.kafka.protocol.KafkaErrors;

/// Serves LeaveGroup, with which classic members leave, and admin tools remove the members of both
/// protocols. Thread-safe.
record Departures(Coordinator coordinator) {

    // The members are removed in one step, because the group may change its protocol.
    List<MemberResponse> leave(String name, List<MemberIdentity> members) {
        List<Supplier<MemberResponse>> results =
                coordinator.with(led ->
                        led.findEpochGroup(name)
                                .map(group -> members.stream().map(one -> remove(name, group, one)))
                                .orElseGet(() ->
                                        leave(led, name, members).stream().map(done -> () -> done))
                                .toList());
        return results.stream().map(Supplier::get).toList();
    }

    // The result waits until the removal is stored.
    private Supplier<MemberResponse> remove(String name, EpochGroup group, MemberIdentity member) {
        String instance = member.groupInstanceId();
        String id =
                member.memberId().isEmpty()
                        ? group.ofInstance(instance).map(EpochMember::id).orElse("")
                        : member.memberId();
        MemberResponse result = removed(member, () -> group.remove(group.member(id, instance)));
        return () ->
                result.errorCode() == Errors.NONE.code()
                        ? removed(
                                member,
                                () -> EpochGroupsApi.awaitStored(coordinator, name, group, id))
                        : result;
    }

    static List<MemberResponse> leave(
            Coordinator.Term led, String name, List<MemberIdentity> members) {
        List<MemberResponse> results = members.stream().map(one -> remove(led, name, one)).toList();
        led.find(name)
                .ifPresent(group -> {
                    group.tick(led.now());
                    var _ = led.save(name, group);
                });
        return results;
    }

    private static MemberResponse remove(Coordinator.Term led, String name, MemberIdentity member) {
        return removed(
                member,
                () -> {
                    ConsumerGroup group = led.find(name, Errors.UNKNOWN_MEMBER_ID);
                    String instance = member.groupInstanceId();
                    // An admin tool names a static member by its instance id alone.
                    String id =
                            member.memberId().isEmpty()
                                    ? StaticMembers.memberId(group, instance).orElse("")
                                    : member.memberId();
                    StaticMembers.requireCurrent(group, id, instance).leave(id, led.now());
                });
    }

    private static MemberResponse removed(MemberIdentity member, Runnable removal) {
        ApiError error = KafkaErrors.ofGroup(removal);
        return new MemberResponse()
                .setMemberId(member.memberId())
                .setGroupInstanceId(member.groupInstanceId())
                .setErrorCode(error.error().code());
    }
}
