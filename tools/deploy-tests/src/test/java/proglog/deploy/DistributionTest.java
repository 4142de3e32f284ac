package proglog.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/// What `./proglog dist` makes, used where there is neither a Java nor these sources.
@NeedsEngine
@Tag("minutes")
@TestInstance(Lifecycle.PER_CLASS)
@Tag("slow")
final class DistributionTest {

    private static final String AS_PROGLOG =
            "cd /var/lib/proglog && setpriv --reuid proglog --regid proglog --init-groups ";
    private static final String NODE =
            AS_PROGLOG + "proglog serve --config-file /etc/proglog/proglog.yaml >/tmp/log 2>&1";

    private FreshDebian machine;

    @BeforeAll
    void makeTheFiles(@TempDir Path scratch) {
        Path files =
                Optional.ofNullable(System.getenv("PROGLOG_DIST"))
                        .map(Path::of)
                        .orElseGet(() -> build(scratch));
        machine = FreshDebian.start(files);
    }

    private static Path build(Path to) {
        Program.run(
                List.of(
                        Repository.CHAPTER
                                .resolve("packaging/downloads/build-downloads")
                                .toString(),
                        "--to",
                        to.toString()),
                Map.of("JAVA_HOME", System.getProperty("java.home")));
        return to;
    }

    @AfterAll
    void stop() {
        machine.close();
    }

    @Test
    void anArchiveWithoutJavaSaysWhatItNeeds() {
        machine.run(
                "mkdir -p /srv/plain && cd /srv/plain && tar --strip-components=1 -xzf"
                        + " $(ls /files/proglog-*.tar.gz | grep -v linux)");

        Program program = machine.tryToRun("/srv/plain/bin/proglog up");

        assertThat(program.exitCode()).isEqualTo(3);
        assertThat(program.said()).startsWith("proglog: no Java 25 found");
    }

    @Test
    void theChecksumsAreThoseOfTheFiles() {
        assertThat(machine.run("cd /files && sha256sum -c SHA256SUMS"))
                .contains(".tar.gz: OK", ".deb: OK");
    }

    @Test
    void theArchivesWorkInAnyFolderWithoutHomeAndLanguage() {
        String printed =
                machine.run(
                        """
                        set -e; unset HOME; export LANG=C PROGLOG_PORT=9400
                        full=$(printf '/srv/gr\\303\\274n und blau') plain=/srv/a:b
                        mkdir -p "$full" $plain
                        tar -C "$full" --strip-components=1 -xzf /files/proglog-*-linux-*.tar.gz
                        tar -C $plain --strip-components=1 -xzf $(ls /files/*.tar.gz | grep -v linux)
                        test -f $plain/proto/logs/v1/logs.proto
                        test -f $plain/maven/dev/proglog/proglog-test/*/proglog-test-*-sources.jar
                        "$full/bin/proglog" up 1
                        echo hello | "$full/bin/proglog" produce
                        JAVA_HOME=$full/runtime $plain/bin/proglog consume
                        "$full/bin/proglog" down --delete

                        # A shell starts its background jobs with SIGINT ignored.
                        env --default-signal=INT "$full/bin/proglog" dev >/tmp/dev 2>&1 &
                        until grep -sq 'is ready' /tmp/dev; do kill -0 $!; sleep 0.1; done
                        bash -c ': </dev/tcp/localhost/9092'
                        kill -INT $!
                        wait $! || echo "Ctrl-C gave $?"
                        cat /tmp/dev
                        """);

        assertThat(printed)
                .contains("\n0\nhello\n", "Kafka     localhost:9092\n", "Ctrl-C gave 130\n");
    }

    @Test
    void aPackageIsInstalledUsedUpgradedAndRemoved() {
        machine.run("dpkg -i /files/proglog_*.deb");
        machine.run(AS_PROGLOG + "proglog certs --dir /etc/proglog/certs");
        withNode("echo kept | proglog produce");

        machine.run("echo '# mine' >>/etc/proglog/proglog.yaml && dpkg -i /files/proglog_*.deb");
        machine.run("tail -n 1 /etc/proglog/proglog.yaml | grep mine");
        assertThat(withNode("proglog consume --addr proglog:///127.0.0.1:8400").strip())
                .isEqualTo("kept");

        machine.run("dpkg -r proglog");
        machine.run("test ! -e /usr/lib/proglog && test -d /var/lib/proglog/data/log");

        assertThat(machine.run("dpkg -P proglog")).contains("the data stays in /var/lib/proglog");
        machine.run("test ! -e /etc/proglog/proglog.yaml && dpkg -i /files/proglog_*.deb");
        assertThat(withNode("proglog consume --addr proglog:///127.0.0.1:8400").strip())
                .isEqualTo("kept");

        machine.run("rm -r /var/lib/proglog /etc/proglog/certs && dpkg -P proglog");
        assertThat(machine.run("find /etc /usr /var -name '*proglog*'")).isEmpty();
        assertThat(machine.run("cat /etc/passwd /etc/group")).doesNotContain("proglog");
    }

    // Starts the node as its unit does, runs `client`, and stops the node.
    private String withNode(String client) {
        machine.run("rm -f /tmp/log");
        machine.run(
                "(%s) & echo $! >/tmp/pid"
                        .formatted(NODE.replace("&& setpriv", "&& exec setpriv")));
        Waiting.until("the node")
                .until(() -> machine.tryToRun("grep 'is up' /tmp/log").exitCode() == 0);
        String printed = machine.run(client + " --certs /etc/proglog/certs");
        machine.run("kill $(cat /tmp/pid); while [ -e /proc/$(cat /tmp/pid) ]; do sleep 0.1; done");
        return printed;
    }
}
