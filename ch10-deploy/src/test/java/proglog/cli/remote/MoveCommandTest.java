package proglog.cli.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.cli.FakeNode;
import proglog.logs.v1.CopyInfo;

/// `log move`, against a node whose moves end when the test says so.
final class MoveCommandTest {

    private static final List<String> LOGS = List.of("p", "q", "r", "s", "t");
    private static final CopyInfo OLD =
            CopyInfo.newBuilder().setNode("a").setRole(CopyInfo.Role.ROLE_LEAVING).build();
    private static final CopyInfo NEW = CopyInfo.newBuilder().setNode("d").build();

    @Test
    void movesFourReplicasAtATime(@TempDir Path folder) throws IOException, InterruptedException {
        try (FakeNode node = new FakeNode(folder)) {
            LOGS.forEach(name -> node.add(name).change(name, log -> log.addCopies(OLD)));
            try (var command = Background.start(() -> node.rows(0, "log move --from a"))) {
                Background.until(() ->
                        LOGS.stream()
                                .limit(4)
                                .allMatch(name -> node.calls.contains("DescribeLog " + name)));
                assertThat(node.changes).hasSize(4).doesNotContain("move t");

                LOGS.forEach(name -> node.change(name, log -> log.setCopies(0, NEW)));

                assertThat(command.result())
                        .containsSequence(LOGS.stream().map(name -> name + " is on d").toList());
            }
        }
    }
}
