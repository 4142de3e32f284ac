package proglog.kafka.groups;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import proglog.kafka.groups.ConsumerGroup.State;
import proglog.topics.v1.Generation;
import proglog.topics.v1.Member;

final class ConsumerGroupTest {

    private static final int SESSION = 10_000;
    private static final int REBALANCE = 60_000;
    private static final int GATHERING = 500;

    private Map<Long, Integer> epochs = Map.of();
    private ConsumerGroup group =
            new ConsumerGroup(Generation.getDefaultInstance(), () -> epochs, GATHERING, 0);
    private Generation stored = Generation.getDefaultInstance();
    private long now;

    private static Member member(String id) {
        return Member.newBuilder()
                .setId(id)
                .setSessionMillis(SESSION)
                .setRebalanceMillis(REBALANCE)
                .build();
    }

    private static Map<String, ByteString> protocols(String... names) {
        Map<String, ByteString> all = new LinkedHashMap<>();
        Stream.of(names).forEach(name -> all.put(name, ByteString.copyFromUtf8("for " + name)));
        return all;
    }

    private CompletableFuture<JoinGroupResponseData> enter(String id, String... protocols) {
        group.invite(member(id), "consumer", Set.of(protocols), now);
        return rejoin(id, protocols);
    }

    private CompletableFuture<JoinGroupResponseData> rejoin(String id, String... protocols) {
        return group.join(member(id), "consumer", protocols(protocols), now);
    }

    private void pass(long millis) {
        now += millis;
        group.tick(now);
    }

    // Both have their shares in generation 1.
    private void settleTwo() {
        var _ = enter("a", "range");
        var _ = enter("b", "range");
        pass(GATHERING);
        var _ = group.sync("a", 1, Map.of("b", ByteString.copyFromUtf8("b's")), now);
        stored = group.takeUnstored().orElseThrow();
        group.stored(1, true, now);
    }

    private static void assertRejected(Errors error, Runnable call) {
        assertThatThrownBy(call::run).isInstanceOf(error.exception().getClass());
    }

    @Test
    void gathersMembersThatStartTogetherAndShowsTheFirstAllSubscriptions() {
        var a = enter("a", "sticky", "range");
        pass(GATHERING - 1);
        var b = enter("b", "range", "sticky");
        var _ = enter("c", "other", "range", "sticky");
        pass(GATHERING - 1);
        assertThat(a).isNotDone();
        pass(1);

        assertThat(a.resultNow().protocolName()).isEqualTo("range");
        assertThat(a.resultNow().members())
                .hasSize(3)
                .allMatch(one -> new String(one.metadata(), UTF_8).equals("for range"));
        assertThat(b.resultNow().leader()).isEqualTo("a");
        assertThat(b.resultNow().members()).isEmpty();
    }

    @Test
    void withoutAnInitialDelayTheFirstMemberJoinsAtOnce() {
        group = new ConsumerGroup(stored, () -> epochs, 0, now);

        assertThat(enter("a", "range").resultNow().generationId()).isOne();
    }

    @Test
    void breaksATieOfAssignorsAsKafkaDoes() {
        var a = enter("a", "range", "sticky");
        var _ = enter("b", "sticky", "range");
        pass(GATHERING);

        assertThat(a.resultNow().protocolName()).isEqualTo("sticky");
    }

    @Test
    void showsThePreviousAssignmentUntilAGenerationEndsWithoutOne() {
        settleTwo();
        var _ = rejoin("a", "range");
        var _ = rejoin("b", "range");
        assertThat(group.generation().getMembers(1).getAssignment().toStringUtf8())
                .isEqualTo("b's");

        var _ = enter("c", "range");
        assertThat(group.generation().getMembers(1).getAssignment()).isEmpty();
    }

    @Test
    void givesNoShareBeforeItIsStored() {
        var _ = enter("a", "range");
        pass(GATHERING);
        var share = group.sync("a", 1, Map.of("a", ByteString.copyFromUtf8("all")), now);
        assertThat(share).isNotDone();
        assertRejected(Errors.REBALANCE_IN_PROGRESS, () -> group.requireMayCommit("a", 1, now));

        group.stored(1, false, now);
        assertThat(share.resultNow().errorCode()).isEqualTo(Errors.REBALANCE_IN_PROGRESS.code());
    }

    @Test
    void keepsAMemberThatHasWaitedForOneThatDied() {
        var _ = enter("a", "range");
        var _ = enter("b", "range");
        pass(GATHERING);
        var share = group.sync("b", 1, Map.of(), now);
        pass(SESSION);
        pass(1);

        assertThat(share.resultNow().errorCode()).isEqualTo(Errors.REBALANCE_IN_PROGRESS.code());
        assertThat(rejoin("b", "range").resultNow().leader()).isEqualTo("b");
    }

    @Test
    void goesOnWithAnotherCoordinatorWithoutARebalance() {
        settleTwo();
        group = new ConsumerGroup(stored, () -> epochs, GATHERING, now);
        pass(SESSION - 1);

        group.heartbeat("a", 1, now);
        group.requireMayCommit("b", 1, now);
        assertThat(group.sync("b", 1, Map.of(), now).resultNow().assignment())
                .isEqualTo("b's".getBytes(UTF_8));
    }

    @Test
    void takesTheLastCommitOfAMemberThatIsToJoinAgainAndNoneAfterThat() {
        settleTwo();
        var _ = enter("c", "range");
        assertRejected(Errors.REBALANCE_IN_PROGRESS, () -> group.heartbeat("a", 1, now));
        group.requireMayCommit("a", 1, now);
        var _ = rejoin("a", "range");
        var _ = rejoin("b", "range");

        assertRejected(Errors.ILLEGAL_GENERATION, () -> group.requireMayCommit("a", 1, now));
    }

    @Test
    void removesASilentMemberAndRejectsItsCommit() {
        settleTwo();
        pass(SESSION - 1);
        group.heartbeat("b", 1, now);
        pass(1);

        assertThat(rejoin("b", "range").resultNow().leader()).isEqualTo("b");
        assertRejected(Errors.UNKNOWN_MEMBER_ID, () -> group.requireMayCommit("a", 1, now));
    }

    @Test
    void waitsOnlySoLongForAMemberThatBeatsAndDoesNotJoin() {
        settleTwo();
        var a = rejoin("a", "range");
        while (!a.isDone() && now < 2 * REBALANCE) {
            assertRejected(Errors.REBALANCE_IN_PROGRESS, () -> group.heartbeat("b", 1, now));
            pass(1000);
        }
        assertThat(now).isEqualTo(GATHERING + REBALANCE);
        assertThat(a.resultNow().members()).hasSize(1);
    }

    @Test
    void isInUseUntilAnInvitationHasEnded() {
        group.invite(
                member("a").toBuilder().setSessionMillis(4 * SESSION).build(),
                "consumer",
                Set.of("range"),
                now);
        pass(4 * SESSION - 1);
        assertThat(group.isUnused()).isFalse();

        pass(1001);

        assertThat(group.isUnused()).isTrue();
        assertRejected(Errors.UNKNOWN_MEMBER_ID, () -> rejoin("a", "range").cancel(false));
    }

    @Test
    void keepsTheEpochOfARecoveredPartitionUntilItsMembersHaveJoinedAgain() {
        settleTwo();
        epochs = Map.of(7L, 900);

        group.rewind(now);

        assertRejected(Errors.REBALANCE_IN_PROGRESS, () -> group.heartbeat("a", 1, now));
        group.requireMayCommit("a", 1, now);
        var _ = rejoin("a", "range");
        assertThat(group.logEpoch(7)).isZero();
        var _ = rejoin("b", "range");
        assertThat(group.logEpoch(7)).isEqualTo(900);
        assertThat(new ConsumerGroup(group.generation(), Map::of, GATHERING, now).logEpoch(7))
                .isEqualTo(900);
    }

    @Test
    void removesMembersThatWouldKeepTheirPositionsInARebalance() {
        var _ = enter("a", "cooperative-sticky");
        pass(GATHERING);

        group.rewind(now);

        assertRejected(Errors.UNKNOWN_MEMBER_ID, () -> group.requireMayCommit("a", 1, now));
    }

    @Test
    void waitsOnlySoLongForAnAssignment() {
        var _ = enter("a", "range");
        var _ = enter("b", "range");
        pass(GATHERING);
        var share = group.sync("b", 1, Map.of(), now);
        while (!share.isDone() && now < 2 * REBALANCE) {
            group.heartbeat("a", 1, now);
            pass(1000);
        }
        assertThat(share).as("the response to b, after a has not assigned in time").isDone();
        assertThat(rejoin("b", "range").resultNow().leader()).isEqualTo("b");
    }

    @Test
    void rebalancesForAMemberThatHasChangedAndNotForOneThatRepeats() {
        settleTwo();
        assertThat(rejoin("b", "range").resultNow().generationId()).isEqualTo(1);
        assertThat(group.state()).isEqualTo(State.STABLE);

        assertThat(rejoin("b", "range", "sticky")).isNotDone();
        assertThat(group.state()).isEqualTo(State.PREPARING);
    }

    @Test
    void rejectsAMemberWithoutACommonProtocolOrAnInvitation() {
        settleTwo();
        assertRejected(Errors.INCONSISTENT_GROUP_PROTOCOL, () -> enter("c", "sticky").join());
        assertRejected(Errors.UNKNOWN_MEMBER_ID, () -> rejoin("c", "range").join());
        assertThat(group.state()).isEqualTo(State.STABLE);
    }

    @Test
    void letsAToolCommitOnlyWhenAllHaveLeft() {
        settleTwo();
        assertRejected(Errors.UNKNOWN_MEMBER_ID, () -> group.requireMayCommit("", -1, now));
        group.leave("a", now);
        group.leave("b", now);
        group.tick(now);

        group.requireMayCommit("", -1, now);
        assertThat(group.takeUnstored().orElseThrow().getMembersList()).isEmpty();
    }

    @Test
    void rejectsAStaleSyncAndARejoinWithoutACommonProtocol() {
        settleTwo();

        assertRejected(
                Errors.ILLEGAL_GENERATION, () -> group.sync("b", 0, Map.of(), now).resultNow());
        assertRejected(Errors.INCONSISTENT_GROUP_PROTOCOL, () -> rejoin("b", "other").resultNow());
    }

    @Test
    void respondsToAJoinThatIsRetriedOrWhoseMemberIsRemoved() {
        var first = enter("a", "cooperative-sticky");
        var retry = rejoin("a", "cooperative-sticky");
        group.leave("a", now);
        group.tick(now);
        assertThat(group.isUnused()).isTrue();
        var rewound = enter("b", "cooperative-sticky");
        group.rewind(now);

        assertThat(Stream.of(first, retry, rewound))
                .map(one -> Errors.forCode(one.resultNow().errorCode()))
                .containsExactly(
                        Errors.REBALANCE_IN_PROGRESS,
                        Errors.UNKNOWN_MEMBER_ID,
                        Errors.UNKNOWN_MEMBER_ID);
    }

    @Test
    void respondsToARetriedSyncAndRestartsTheSessionAfterASlowStore() {
        var _ = enter("a", "range");
        pass(GATHERING);
        var first = group.sync("a", 1, Map.of(), now);
        var _ = group.sync("a", 1, Map.of(), now);
        pass(SESSION);
        group.stored(1, true, now);
        pass(1);

        assertThat(first.resultNow().errorCode()).isEqualTo(Errors.REBALANCE_IN_PROGRESS.code());
        assertThat(group.state()).isEqualTo(ConsumerGroup.State.STABLE);
    }

    @Test
    void countsTheMemoryOfReservedIdsAndSubscriptions() {
        group.invite(member("a"), "consumer", Set.of("range"), now);
        assertThat(group.bytes()).isEqualTo(2L * Seat.BYTES);

        var _ =
                group.join(
                        member("a"),
                        "consumer",
                        Map.of("range", ByteString.copyFrom(new byte[9000])),
                        now);
        assertThat(group.bytes()).isBetween(9000 + 2L * Seat.BYTES, 9000 + 3L * Seat.BYTES);
    }
}
