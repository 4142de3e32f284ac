package proglog.kafka.groups;

import com.google.protobuf.ByteString;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.JoinGroupResponseData.JoinGroupResponseMember;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import proglog.topics.v1.Member;

/// A member of a [ConsumerGroup], with the protocols that it offers and the responses for which it
/// waits: Kafka's `ClassicGroupMember`. Not thread-safe.
final class Seat {

    /// About how much memory a member takes without its subscriptions.
    static final int BYTES = 512;

    Member member;
    Map<String, ByteString> protocols; // with the subscription for each, the favourite first
    long heard;
    @Nullable CompletableFuture<JoinGroupResponseData> joining;
    @Nullable CompletableFuture<SyncGroupResponseData> syncing;

    Seat(Member member, Map<String, ByteString> protocols, long now) {
        this.member = member;
        this.protocols = protocols;
        this.heard = now;
    }

    /// The protocol of `seats`: each votes for its favourite among the protocols that all have.
    static String elected(Collection<Seat> seats) {
        Set<String> common = new HashSet<>(seats.iterator().next().protocols.keySet());
        seats.forEach(seat -> common.retainAll(seat.protocols.keySet()));
        Map<String, Integer> votes = new HashMap<>(); // its order breaks a tie as in Kafka
        for (Seat seat : seats) {
            seat.protocols.keySet().stream()
                    .filter(common::contains)
                    .findFirst()
                    .ifPresent(favourite -> votes.merge(favourite, 1, Integer::sum));
        }
        return Collections.max(votes.entrySet(), Map.Entry.comparingByValue()).getKey();
    }

    /// Whether `other` is this member, or another incarnation of this static member.
    boolean belongsTo(Member other) {
        return member.getId().equals(other.getId())
                || other.getInstanceId().equals(StaticMembers.instanceId(member));
    }

    /// The member as the group leader sees it.
    JoinGroupResponseMember forLeader() {
        return new JoinGroupResponseMember()
                .setMemberId(member.getId())
                .setGroupInstanceId(StaticMembers.instanceId(member))
                .setMetadata(member.getSubscription().toByteArray());
    }

    /// Whether it has joined with exactly the `offered` protocols and subscriptions.
    boolean offers(Map<String, ByteString> offered) {
        return List.copyOf(protocols.entrySet()).equals(List.copyOf(offered.entrySet()));
    }

    /// Gives the member its subscription for `protocol`.
    void begin(String protocol, long now) {
        heard = now;
        member =
                member.toBuilder()
                        .setSubscription(protocols.getOrDefault(protocol, ByteString.EMPTY))
                        .build();
    }

    void assign(ByteString assignment) {
        member = member.toBuilder().setAssignment(assignment).build();
    }

    /// Ends whatever the member waits for with `error`.
    void refuse(Errors error) {
        if (joining != null) {
            joining.complete(
                    new JoinGroupResponseData()
                            .setErrorCode(error.code())
                            .setMemberId(member.getId()));
            joining = null;
        }
        refuseSync(error);
    }

    void refuseSync(Errors error) {
        if (syncing != null) {
            syncing.complete(new SyncGroupResponseData().setErrorCode(error.code()));
            syncing = null;
        }
    }

    /// About how much memory it takes.
    long bytes() {
        long bytes = BYTES + (long) member.getSerializedSize();
        for (Map.Entry<String, ByteString> one : protocols.entrySet()) {
            bytes += BYTES / 4 + one.getKey().length() + one.getValue().size();
        }
        return bytes;
    }
}
