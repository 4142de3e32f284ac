package proglog.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import proglog.Deadline;
import proglog.agent.Backup;
import proglog.agent.BackupSource;
import proglog.loadbalance.Message;
import proglog.loadbalance.Proglog;
import proglog.topics.v1.BalancerGrpc;
import proglog.topics.v1.RebalanceRequest;

@Tag("seconds")
final class ProglogExtensionTest {

    @RegisterExtension
    static final ProglogExtension EXTENSION = new ProglogExtension(Map.of("max-log-copies", "2"));

    @BeforeAll
    static void createALogForAll(Proglog proglog) {
        proglog.logs().create("prices").append(Message.of("pen: 2"));
    }

    @RepeatedTest(2)
    void eachTestBeginsWithoutTheLogsOfOthers(Proglog proglog) {
        assertThat(proglog.logs().create("orders").append(Message.of("pen"))).isZero();
    }

    @Test
    void theNodeHasTheGivenSettings(ProglogNode node) {
        try (Proglog proglog = node.connect()) {
            proglog.logs().create("second");

            assertThatIllegalStateException().isThrownBy(() -> proglog.logs().create("third"));
        }
    }

    @Test
    void theNodeWritesABackupWithItsTopics(Proglog proglog, @TempDir Path directory)
            throws IOException {
        Path file = directory.resolve("backup");

        assertThat(Backup.write(proglog.channel(), file)).startsWith("wrote ");

        assertThat(Backup.verify(BackupSource.of(file))).contains("can be restored");
        assertThat(file).content(StandardCharsets.ISO_8859_1).contains("pen: 2");
    }

    @Test
    void theNodePlansARebalance(Proglog proglog) {
        var balancer =
                BalancerGrpc.newBlockingStub(proglog.channel())
                        .withDeadlineAfter(Duration.ofSeconds(30));

        assertThat(balancer.rebalance(RebalanceRequest.getDefaultInstance()).getMovesList())
                .isEmpty();
    }

    // As after the last test of a class. The many files make the deletion last.
    @Test
    void aNodeCanBeClosedWhileItDeletesALog() throws IOException {
        Path data;
        try (ProglogNode node = ProglogNode.start();
                Proglog proglog = node.connect()) {
            data = node.certificates().resolveSibling("data");
            proglog.logs().create("orders");
            long id = proglog.logs().describe("orders").getId();
            Path copy = data.resolve("logs").resolve(HexFormat.of().toHexDigits(id));
            Path ticket;
            try (var found = Files.newDirectoryStream(copy, "ticket-*")) {
                ticket = found.iterator().next();
            }
            for (int file = 0; file < 10_000; file++) {
                Files.createFile(copy.resolve("file-" + file));
            }

            proglog.logs().delete("orders");
            assertThat(
                            Deadline.after(Duration.ofSeconds(30))
                                    .poll(Duration.ofMillis(1), () -> Files.notExists(ticket)))
                    .as("the deletion has begun")
                    .isTrue();
        }

        assertThat(data).doesNotExist();
    }

    @Test
    void refusesAnUnknownSetting() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ProglogNode.start(Map.of("max-log-copy", "1")))
                .withMessageContaining("only [max-log-copies");
    }

    @Nested
    final class Inner {

        @Test
        void sharesTheNodeAndTheLogsOfItsClass(Proglog proglog) {
            assertThat(proglog.log("prices").read(0).message()).isEqualTo(Message.of("pen: 2"));
        }
    }
}
