package proglog.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// The states of the members, from one look to the next.
final class MembershipViewTest {

    @Test
    void knowsTheMembersSeen() {
        MembershipView view = MembershipView.EMPTY.next(List.of(alive("b", "1"), alive("a", "1")));

        assertThat(view.alive()).extracting(Member::name).containsExactly("a", "b");
        assertThat(view.failed()).isEmpty();
    }

    @Test
    void aMemberThatIsNotSeenAnyMoreHasFailed() {
        MembershipView view = MembershipView.EMPTY.next(List.of(alive("a", "1"))).next(List.of());

        assertThat(view.alive()).isEmpty();
        assertThat(view.failed()).extracting(Member::name).containsExactly("a");
    }

    @Test
    void aFailedMemberThatIsSeenAgainIsAlive() {
        MembershipView view =
                MembershipView.EMPTY
                        .next(List.of(alive("a", "1")))
                        .next(List.of(state("a", "1", MemberStatus.FAILED)))
                        .next(List.of(alive("a", "1")));

        assertThat(view.alive()).extracting(Member::name).containsExactly("a");
    }

    @Test
    void aMemberThatLeavesHasLeftAndDoesNotFail() {
        MembershipView view =
                MembershipView.EMPTY
                        .next(List.of(state("a", "1", MemberStatus.LEFT)))
                        .next(List.of());

        assertThat(view.state("a")).map(MemberState::status).contains(MemberStatus.LEFT);
        assertThat(view.failed()).isEmpty();
    }

    @Test
    void olderGossipDoesNotBringBackAMemberThatHasLeft() {
        MembershipView left =
                MembershipView.EMPTY.next(List.of(state("a", "1", MemberStatus.LEFT)));

        assertThat(left.next(List.of(alive("a", "1"))).alive()).isEmpty();
        assertThat(left.next(List.of(alive("a", "2"))).alive()).hasSize(1);
    }

    @Test
    void neverChanges() {
        MembershipView before = MembershipView.EMPTY.next(List.of(alive("a", "1")));

        before.next(List.of());

        assertThat(before.alive()).hasSize(1);
    }

    static MemberState alive(String name, String startId) {
        return state(name, startId, MemberStatus.ALIVE);
    }

    static MemberState state(String name, String startId, MemberStatus status) {
        return new MemberState(new Member(name, name + ":1", Map.of()), startId, status);
    }
}
