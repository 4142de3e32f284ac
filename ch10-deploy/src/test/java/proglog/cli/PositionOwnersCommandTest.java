package proglog.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// `billing` and `intern` may only read the topic `orders`, which has 101 records.
@Tag("seconds")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class PositionOwnersCommandTest {

    private TestCli cli;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        cli = TestCli.withQuickNodes(folder);
        run(0, "up 1");
        run(0, "topic create orders");
        String certs = cli.directory().path().resolve("certs").toString();
        for (String name : List.of("billing", "intern")) {
            assertThat(cli.run("certs", "client", name, "--dir", certs).exitCode()).isZero();
            run(0, "acl add %s logs/orders consume".formatted(name));
        }
        var lines = new ByteArrayInputStream("order\n".repeat(101).getBytes(UTF_8));
        assertThat(cli.run(lines, "produce", "--topic", "orders").exitCode()).isZero();
    }

    @AfterAll
    void stop() {
        cli.close();
    }

    private List<String> run(int exitCode, String command) {
        TestCli.Result result = cli.run(command.split(" "));
        assertThat(result.exitCode()).as(result.printed()).isEqualTo(exitCode);
        return result.printed().lines().map(line -> line.replaceAll(" +", " ")).toList();
    }

    private List<String> positions(int exitCode, String arguments) {
        return run(exitCode, "positions --topic orders " + arguments);
    }

    private long consume(String arguments) {
        return run(0, "consume --topic orders --name " + arguments).stream()
                .filter("order"::equals)
                .count();
    }

    @Test
    void aReaderOfTheSameNameLeavesAnotherItsUnreadRecords() {
        assertThat(consume("invoices --as billing --count 1")).isOne();
        assertThat(consume("invoices --as intern")).isEqualTo(101);

        assertThat(positions(0, "invoices"))
                .containsExactly(
                        "consumer partition position lag owner",
                        "invoices 0 1 100 billing",
                        "invoices 0 101 0 intern");
        assertThat(positions(2, "invoices --reset first").getLast())
                .contains("billing; intern with --owner");
        positions(0, "invoices --delete --as intern");
        assertThat(consume("invoices --as billing")).isEqualTo(100);
    }

    @Test
    void onlyAnOperatorResetsOrDeletesAnothersPosition() {
        consume("mails --as billing --count 1");

        for (String change : List.of("--reset next", "--delete")) {
            positions(4, "mails --as intern " + change);
            positions(4, "mails --as intern --owner billing " + change);
        }
        assertThat(positions(0, "mails")).endsWith("mails 0 1 100 billing");

        assertThat(positions(0, "mails --reset 99")).endsWith("mails 0 99 2 billing");
        assertThat(consume("mails --as billing")).isEqualTo(2);
        positions(0, "mails --owner User:billing --delete");
        assertThat(consume("mails --as billing")).isEqualTo(101);
    }

    @Test
    void anOperatorSetsANewNameForAllAndAReaderOnlyForItself() {
        positions(0, "reports --reset 98");

        assertThat(positions(0, "reports --reset next --as intern").getLast())
                .contains("only for the consumers of 'intern'");
        positions(4, "reports --owner - --delete --as intern");
        assertThat(consume("reports --as billing")).isEqualTo(3);
        positions(0, "reports --owner - --delete");
        assertThat(positions(0, "reports"))
                .endsWith("reports 0 101 0 billing", "reports 0 101 0 intern")
                .hasSize(3);
    }

    @Test
    void aPositionWithoutAnOwnerIsKeptWhereNoConsumerHasSavedSince() {
        run(0, "topic create wide --partitions 2");
        run(0, "positions --topic wide audit --reset first");
        run(0, "positions --log wide audit --owner billing --reset first");

        assertThat(run(0, "positions --topic wide audit --owner - --delete").getLast())
                .contains("kept it in the 1 partitions");
        assertThat(run(0, "positions --topic wide audit --owner -"))
                .endsWith("audit 0 - 0", "audit 1 0 0");
    }

    @Test
    void aConsumerLearnsOfDeletedRecordsInAPartitionWhereItHasReadNone() {
        run(0, "topic create quiet --partitions 2");
        run(0, "consume --topic quiet --name audit");
        var lines = new ByteArrayInputStream("a\nb\nc\n".getBytes(UTF_8));
        assertThat(cli.run(lines, "produce", "--log", "quiet:1").exitCode()).isZero();
        run(0, "topic trim quiet --offset 2 --partitions 1 --yes");

        assertThat(run(5, "consume --topic quiet --name audit").getLast())
                .contains("is at position 0", "the next 2 offsets", "--log quiet:1");
    }

    @Test
    void theLongestNameCanBeTypedWhole() {
        String name = "n".repeat(255);
        consume(name + " --as billing --count 1");

        positions(0, name + " --reset 100");
        assertThat(consume(name + " --as billing")).isOne();
        positions(0, name + " --delete");
        positions(2, name);
    }
}
