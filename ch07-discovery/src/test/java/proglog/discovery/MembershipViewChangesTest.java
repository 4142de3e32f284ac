package proglog.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.discovery.MembershipViewTest.alive;
import static proglog.discovery.MembershipViewTest.state;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import proglog.discovery.MembershipEvent.Failed;
import proglog.discovery.MembershipEvent.Joined;
import proglog.discovery.MembershipEvent.Left;

/// The events between two views.
final class MembershipViewChangesTest {

    private static final Member A = new Member("a", "a:1", Map.of());

    private final MembershipView empty = MembershipView.EMPTY;
    private final MembershipView joined = empty.next(List.of(alive("a", "1")));

    @Test
    void aNewMemberHasJoined() {
        assertThat(joined.since(empty)).containsExactly(new Joined(A));
    }

    @Test
    void noChangeIsNoEvent() {
        assertThat(joined.next(List.of(alive("a", "1"))).since(joined)).isEmpty();
    }

    @Test
    void aMemberThatIsGoneHasFailedOnce() {
        MembershipView failed = joined.next(List.of());

        assertThat(failed.since(joined)).containsExactly(new Failed(A));
        assertThat(failed.next(List.of()).since(failed)).isEmpty();
    }

    @Test
    void aMemberThatLeavesHasLeftOnceAndNotFailed() {
        MembershipView left = joined.next(List.of(state("a", "1", MemberStatus.LEFT)));

        assertThat(left.since(joined)).containsExactly(new Left(A));
        assertThat(left.next(List.of()).since(left)).isEmpty();
    }

    @Test
    void aFailedMemberThatIsBackHasJoined() {
        MembershipView failed = joined.next(List.of());
        MembershipView back = failed.next(List.of(alive("a", "1")));

        assertThat(back.since(failed)).containsExactly(new Joined(A));
    }

    @Test
    void aMemberWithAnotherAddressOrOtherTagsHasJoined() {
        Member moved = new Member("a", "elsewhere:1", Map.of());
        Member tagged = new Member("a", "a:1", Map.of("rpc", "a:2"));

        assertThat(
                        joined.next(List.of(new MemberState(moved, "2", MemberStatus.ALIVE)))
                                .since(joined))
                .containsExactly(new Joined(moved));
        assertThat(
                        joined.next(List.of(new MemberState(tagged, "1", MemberStatus.ALIVE)))
                                .since(joined))
                .containsExactly(new Joined(tagged));
    }

    @Test
    void aRestartedMemberHasJoined() {
        assertThat(joined.next(List.of(alive("a", "2"))).since(joined))
                .containsExactly(new Joined(A));
    }

    @Test
    void aMemberThatCameAndWentInBetweenCausesNoEvent() {
        MembershipView failed = joined.next(List.of());

        assertThat(failed.since(empty)).isEmpty();
        assertThat(failed.next(List.of(alive("a", "1"))).since(joined)).isEmpty();
    }
}
