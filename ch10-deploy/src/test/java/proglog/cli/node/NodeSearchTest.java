package proglog.cli.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.Background;
import proglog.cli.TestCli;

/// `down` stops every process of a node and no other, and deletes no data that is in use.
final class NodeSearchTest {

    private final List<Process> started = new ArrayList<>();
    private final TestCli cli;
    private final LocalNode node;
    private final PidFile pidFile;

    NodeSearchTest(@TempDir Path folder) throws IOException {
        cli = TestCli.withQuickNodes(folder);
        cli.directory().write(LocalClusters.plan(1, cli.port()));
        node = cli.directory().nodes().getFirst();
        pidFile = new PidFile(node.pidFile());
        Files.createDirectories(node.data());
        Files.createFile(node.settings());
    }

    @AfterEach
    void stop() {
        started.forEach(process -> process.destroyForcibly().onExit().join());
    }

    @Test
    void knowsANodeByItsLockUntilItIsKilled() throws IOException {
        Process process = own(LockingProcess.withPidFile(node, "serve"));

        assertThat(NodeSearch.processOf(node)).contains(process.toHandle());
        assertThat(Files.readString(node.pidFile())).isEqualTo(process.pid() + "\n");
        assertThat(pidFile.delete()).isFalse();
        assertThatThrownBy(pidFile::issueTicket).hasMessageStartingWith("a node has just locked");
        assertThat(NodeSearch.anyRuns(List.of(node))).isTrue();

        process.destroyForcibly().onExit().join();

        assertThat(NodeSearch.processOf(node)).isEmpty();
        assertThat(NodeSearch.anyRuns(List.of(node))).isFalse();
    }

    @Test
    void stopsANodeWhosePlanIsLost() throws IOException {
        Process process = own(LockingProcess.withPidFile(node, "serve"));
        Files.delete(cli.directory().path().resolve("cluster.properties"));

        assertStoppedAndDeleted(process);
    }

    @Test
    void knowsANodeWhosePidFileIsLostByItsLog() throws IOException {
        Process process = own(LockingProcess.withLog(node, node.data().resolve("log"), "serve"));

        assertThat(NodeSearch.processOf(node)).contains(process.toHandle());
        assertStoppedAndDeleted(process);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void stopsAStartingNodeThatHasNeitherALockNorAPidFile() throws IOException {
        assertStoppedAndDeleted(own(serving(node.settings())));
    }

    @Test
    void sparesAnotherClustersNodeThatHasAReusedId(@TempDir Path other) throws IOException {
        Process process = own(serving(Files.createFile(other.resolve("node.yaml"))));
        Path log = Files.createDirectory(node.data().resolve("log"));
        Files.writeString(log.resolve("LOCK"), "process %s (java)\n".formatted(process.pid()));
        long start = process.info().startInstant().orElseThrow().toEpochMilli();

        for (String text : List.of(process.pid() + "\n", process.pid() + " " + start + "\n")) {
            Files.writeString(node.pidFile(), text);

            assertThat(cli.run("kill", "0").printed()).contains("node-0 is not running");
            assertThat(cli.run("down").printed()).startsWith("no node was running");
        }
        assertThat(process.isAlive()).isTrue();
    }

    @Test
    void downCancelsAStart() throws IOException {
        String ticket = pidFile.issueTicket();

        assertThat(cli.run("down").exitCode()).isZero();

        assertThatThrownBy(() -> pidFile.lock(ticket))
                .hasMessage("a later command has cancelled this start");
        assertThat(node.pidFile()).doesNotExist();
    }

    @Test
    @Tag("seconds")
    void aNodeWhoseTicketWasReplacedEndsBeforeItTouchesItsData()
            throws IOException, InterruptedException {
        String replaced = pidFile.issueTicket();
        String ticket = pidFile.issueTicket();

        Process late = own(NodeLauncher.of(cli.context()).start(node, replaced));

        assertThat(late.waitFor()).isOne();
        assertThat(node.log()).content().contains("a later command has cancelled this start");
        assertThat(node.data()).isEmptyDirectory();
        pidFile.lock(ticket).close();
    }

    @Test
    @Tag("long")
    void deletesNothingWhileAnotherProgramHasAPartitionOpen() throws IOException {
        Path partition = node.data().resolve("logs/7/log");
        Process process = own(LockingProcess.withLog(node, partition));

        TestCli.Result down = cli.run("down", "--delete");

        assertThat(down.exitCode()).isOne();
        assertThat(down.printed())
                .startsWith(
                        "proglog: nothing was deleted, because process %s ("
                                .formatted(process.pid()));
        assertThat(partition.resolve("LOCK")).exists();
        assertThat(cli.directory().plan()).isPresent();
        assertThat(process.isAlive()).isTrue();
    }

    // So it is for a node in a container, whose id belongs to another program here.
    @Test
    @Tag("long")
    @EnabledOnOs(OS.LINUX)
    void stopsOnlyTheOtherNodesAndDeletesNothingIfTheIdInALockedFileIsNoNodes() throws IOException {
        Process process = own(LockingProcess.withPidFile(node));
        cli.directory().write(LocalClusters.plan(2, cli.port()));
        LocalNode other = cli.directory().nodes().getLast();
        Files.createDirectories(other.data());
        Process ofOther = own(LockingProcess.withPidFile(other, "serve"));

        TestCli.Result down = cli.run("down", "--delete");

        assertThat(down.exitCode()).isOne();
        assertThat(down.printed())
                .contains(
                        "1 node has stopped; data stays",
                        "pid is locked by a process that is no node here");
        assertThat(ofOther.toHandle().isAlive()).isFalse();
        assertThat(NodeSearch.anyRuns(List.of(node))).isTrue();
        assertThat(node.data()).exists();
        assertThat(process.isAlive()).isTrue();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void takesAProcessThatIsNotReapedForEnded() throws IOException, InterruptedException {
        Process parent =
                own(new ProcessBuilder("sh", "-c", "sleep 120 & echo $!; exec sleep 120").start());
        ProcessHandle child =
                ProcessHandle.of(Long.parseLong(parent.inputReader().readLine())).orElseThrow();
        // The shell would reap its child, and sleep does not.
        Background.until(() ->
                parent.info().commandLine().filter(line -> !line.contains("echo")).isPresent());

        assertThat(ProcessControl.of(child).stop(Duration.ofMinutes(1))).isTrue();

        assertThat(Path.of("/proc/" + child.pid())).exists();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1", "x y", "-1 5", "1 2 3", "99999999999999999999 0"})
    void ignoresTheTextOfAnUnlockedFile(String text) throws IOException {
        Files.writeString(node.pidFile(), text);

        assertThat(NodeSearch.processOf(node)).isEmpty();
    }

    private Process serving(Path settings) throws IOException {
        return LockingProcess.withoutLock(node, "serve", "--config-file", settings.toString());
    }

    private Process own(Process process) {
        started.add(process);
        return process;
    }

    private void assertStoppedAndDeleted(Process process) {
        assertThat(cli.run("down", "--delete").printed()).startsWith("1 node has stopped; deleted");
        assertThat(process.toHandle().isAlive()).isFalse();
        assertThat(node.folder()).doesNotExist();
    }
}
