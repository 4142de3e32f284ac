package proglog.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import proglog.logs.v1.ListLogsResponse;
import proglog.v1.Server;

final class ClusterMembersTest {

    private final ListLogsResponse.Builder logs = ListLogsResponse.newBuilder();

    // The node a leads.
    private boolean areAmongAbc(String... voters) {
        List<Server> servers =
                Stream.of(voters)
                        .map(id ->
                                Server.newBuilder().setId(id).setIsLeader(id.equals("a")).build())
                        .toList();
        return new ClusterMembers(servers, logs.build()).areAmong(List.of("a", "b", "c"));
    }

    @Test
    void aNodeIsInUseWhileItVotesOrHasAReplica() {
        logs.addLogsBuilder().addCopiesBuilder().setNode("a");
        assertThat(areAmongAbc("a", "b", "c")).isTrue();
        assertThat(areAmongAbc("a", "b", "c", "d")).isFalse();

        logs.addLogsBuilder().addCopiesBuilder().setNode("d");

        assertThat(areAmongAbc("a", "b", "c")).isFalse();
    }

    @Test
    void anIncompleteResponseProvesNothing() {
        assertThat(areAmongAbc()).isFalse();
        assertThat(areAmongAbc("b", "c")).as("without a leader").isFalse();
        logs.setIsStale(true);
        assertThat(areAmongAbc("a", "b", "c")).isFalse();
        logs.setIsStale(false).setHidden(1);
        assertThat(areAmongAbc("a", "b", "c")).isFalse();
    }
}
