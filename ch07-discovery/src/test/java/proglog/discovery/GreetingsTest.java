package proglog.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.LoggedLines;

/// Members of the cluster `proglog` meet those of `proglog/restored`.
final class GreetingsTest {

    private static final String FORMER = "proglog";
    private static final String RESTORED = "proglog/restored";

    @AutoClose private final Members members;
    @AutoClose private final LoggedLines logged = LoggedLines.of("proglog");

    GreetingsTest(@TempDir Path folder) {
        members = new Members(folder);
    }

    private static final class Choice implements ClusterChoice {

        private final boolean isNew;
        private volatile String id;

        Choice(String id, boolean isNew) {
            this.id = id;
            this.isNew = isNew;
        }

        @Override
        public String clusterId() {
            return id;
        }

        @Override
        public boolean meet(String otherId) {
            if (isNew && otherId.equals(RESTORED)) {
                id = otherId;
            }
            return true;
        }
    }

    private AtomixMembership start(String name, Choice choice, Membership... seeds)
            throws IOException {
        List<String> join = Arrays.stream(seeds).map(seed -> seed.self().address()).toList();
        return members.add(
                AtomixMembership.joinChosen(
                        Members.config(name).withJoin(join), members.tls(), choice));
    }

    private void awaitLogged(String start, String reason) {
        Background.until(() ->
                logged.lines().stream()
                        .anyMatch(line -> line.startsWith(start) && line.contains(reason)));
    }

    @Test
    void bothSidesSayWhichNodeIsOfWhichCluster() throws IOException {
        AtomixMembership a = start("a", new Choice(RESTORED, false));
        AtomixMembership b = start("b", new Choice(FORMER, false), a);

        awaitLogged(
                "WARN rejected b",
                "b belongs to the cluster proglog, a to the cluster proglog/restored; a restore");
        awaitLogged(
                "WARN cannot reach " + a.self().address(),
                "a belongs to the cluster proglog/restored, b to the cluster proglog; a restore");
        assertThat(Members.names(a)).containsExactly("a");
        assertThat(Members.names(b)).containsExactly("b");
    }

    @Test
    void aNewNodeAdoptsTheClusterOfItsSeedWithoutARejection() throws IOException {
        AtomixMembership a = start("a", new Choice(RESTORED, false));
        AtomixMembership b = start("b", new Choice(FORMER, true), a);

        Members.awaitNames(List.of(a, b), "a", "b");
        assertThat(logged.lines()).noneMatch(line -> line.contains("rejected"));
    }

    @Test
    @Tag("seconds")
    void aNewNodeThatChoosesAgainLinksNoClusters() throws IOException {
        AtomixMembership former = start("b", new Choice(FORMER, false));
        AtomixMembership empty = start("c", new Choice(FORMER, true), former);
        Members.awaitNames(List.of(former, empty), "b", "c");

        AtomixMembership restored = start("a", new Choice(RESTORED, false), empty);

        Members.awaitNames(List.of(former), "b");
        Members.awaitNames(List.of(restored, empty), "a", "c");
    }
}
