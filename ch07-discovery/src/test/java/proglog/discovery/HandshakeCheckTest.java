package proglog.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Which nodes may connect, after the TLS handshake.
final class HandshakeCheckTest {

    private static final Hello SELF = new Hello("ours", "a", "a:1", "run-a");

    private MembershipView view = MembershipView.EMPTY;
    private final HandshakeCheck admission = new HandshakeCheck(SELF, () -> view);

    @Test
    void welcomesAnotherNodeOfTheCluster() {
        assertThat(judge("ours", "b", "b:1", "run-b")).isEqualTo(new Verdict.Welcome());
    }

    @Test
    void refusesAForeignClusterAndNamesBoth() {
        assertThat(judge("theirs", "b", "b:1", "run-b"))
                .isEqualTo(
                        new Verdict.Refused(
                                "b belongs to the cluster theirs, a to the cluster ours"));
    }

    @Test
    void recognisesItself() {
        assertThat(admission.judge(SELF)).isEqualTo(new Verdict.Itself());
    }

    @Test
    void doesNotTakeAnotherStartAtItsAddressForItself() {
        assertThat(judge("ours", "a", "a:1", "run-2")).isEqualTo(new Verdict.Welcome());
    }

    @Test
    void refusesANodeWithThisNodesName() {
        assertThat(judge("ours", "a", "x:1", "run-x"))
                .isEqualTo(new Verdict.Refused("the name a of x:1 is taken by a:1"));
    }

    @Test
    void refusesANodeWithTheNameOfALiveMember() {
        know(MemberStatus.ALIVE);

        assertThat(judge("ours", "b", "x:1", "run-x"))
                .isEqualTo(new Verdict.Refused("the name b of x:1 is taken by b:1"));
    }

    @Test
    void welcomesItOnceThatMemberHasFailedOrLeft() {
        know(MemberStatus.FAILED);
        assertThat(judge("ours", "b", "x:1", "run-x")).isEqualTo(new Verdict.Welcome());

        know(MemberStatus.LEFT);
        assertThat(judge("ours", "b", "x:1", "run-x")).isEqualTo(new Verdict.Welcome());
    }

    @Test
    void welcomesAMemberThatWasRestartedAtItsAddress() {
        know(MemberStatus.ALIVE);

        assertThat(judge("ours", "b", "b:1", "run-2")).isEqualTo(new Verdict.Welcome());
    }

    @Test
    void knowsTheAddressesOfMembersThatHaveLeft() {
        know(MemberStatus.ALIVE);
        assertThat(admission.hasLeft("b:1")).isFalse();

        know(MemberStatus.LEFT);

        assertThat(admission.hasLeft("b:1")).isTrue();
        assertThat(admission.hasLeft("x:1")).isFalse();
    }

    private void know(MemberStatus status) {
        Member b = new Member("b", "b:1", Map.of());
        view = MembershipView.EMPTY.next(List.of(new MemberState(b, "run-b", status)));
    }

    private Verdict judge(String cluster, String name, String address, String startId) {
        return admission.judge(new Hello(cluster, name, address, startId));
    }
}
