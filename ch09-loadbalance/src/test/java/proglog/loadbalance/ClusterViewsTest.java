package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import proglog.grpc.ServerInfo;

/// [ClusterViews#best], the best of several answers.
final class ClusterViewsTest {

    private final ClusterViews views = new ClusterViews();

    @Test
    void isEmptyAtFirst() {
        assertThat(views.best()).isEmpty();
    }

    @Test
    void theHigherTermWins() {
        views.heard("b:1", view(5, "b"));

        views.heard("a:1", view(4, "a")); // which was cut off, and missed the election

        assertThat(best()).isEqualTo(view(5, "b"));
    }

    @Test
    void anAnswerWithALeaderWins() {
        views.heard("a:1", view(4, "a"));

        views.heard(
                "c:1", view(9, "nobody")); // which was cut off, and loses election after election

        assertThat(best()).isEqualTo(view(4, "a"));
    }

    @Test
    void ofEqualAnswersTheNewestWins() {
        ClusterMembers three = view(4, "a");
        ClusterMembers two = new ClusterMembers(4, three.servers().subList(0, 2));
        views.heard("b:1", three);
        views.heard("a:1", two);
        assertThat(best()).isEqualTo(two);

        views.heard("b:1", three);

        assertThat(best()).isEqualTo(three);
    }

    @Test
    void theAnswerOfALostServerDoesNotCount() {
        views.heard("a:1", view(5, "a"));
        views.heard("b:1", view(4, "nobody"));

        views.lost("a:1");

        assertThat(best()).isEqualTo(view(4, "nobody"));
        views.lost("b:1");
        assertThat(views.isEmpty()).isTrue();
    }

    @Test
    void knowsWhetherTheServerIsAMember() {
        views.heard("gateway:1", view(4, "a"));
        assertThat(views.best().orElseThrow().isOfAMember()).isFalse();

        views.heard("c:1", view(4, "a"));

        assertThat(views.best().orElseThrow().isOfAMember()).isTrue();
    }

    @Test
    void aServerWithoutAnAddressIsLeftOut() {
        ClusterMembers view =
                new ClusterMembers(
                        1,
                        List.of(
                                new ServerInfo("a", "", true),
                                new ServerInfo("b", "b", false),
                                new ServerInfo("c", "c:1", false)));

        assertThat(view.addresses()).containsExactly("c:1");
    }

    private ClusterMembers best() {
        return views.best().orElseThrow().view();
    }

    private static ClusterMembers view(long term, String leader) {
        return new ClusterMembers(
                term,
                List.of("a", "b", "c").stream()
                        .map(name -> new ServerInfo(name, name + ":1", name.equals(leader)))
                        .toList());
    }
}
