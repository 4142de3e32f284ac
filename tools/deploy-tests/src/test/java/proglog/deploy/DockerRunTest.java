package proglog.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.FreePorts;

/// `dev` under `docker run`: its JVM, its users, and how long it keeps its data.
@NeedsEngine
@Tag("slow")
final class DockerRunTest {

    private static final String ANY_USER = "--user=1000680000:0"; // as OpenShift assigns one

    private final String name = "dev-" + UUID.randomUUID(); // of the container, and of its volume
    private final int port = FreePorts.any();
    private final String address = "127.0.0.1:" + port;

    @AfterEach
    void cleanUp() {
        var _ = Program.tryToRun(List.of("docker", "rm", "--force", "--volumes", name), Map.of());
        docker("volume", "rm", "--force", name);
    }

    private static String docker(String... words) {
        List<String> command = new ArrayList<>(List.of("docker"));
        command.addAll(List.of(words));
        return Program.run(command);
    }

    private void run(String... options) {
        List<String> words = new ArrayList<>(List.of("run", "--detach", "--name=" + name));
        words.add("--publish=" + address + ":9092");
        words.addAll(List.of(options));
        words.addAll(List.of(ProglogImage.name(), "dev", "--advertise-kafka-addr=" + address));
        docker(words.toArray(String[]::new));
        awaitStart(1);
    }

    private void awaitStart(int number) {
        Waiting.until("start " + number)
                .until(() -> starts() == number || state("Running").equals("false"));
        assertThat(starts()).as(docker("logs", name)).isEqualTo(number);
    }

    private long starts() {
        return docker("logs", name).lines().filter(line -> line.contains("node is ready")).count();
    }

    private String state(String field) {
        return docker("inspect", "--format={{.State." + field + "}}", name).strip();
    }

    @Test
    void hasItsOwnFlagsAndStopsOnSigterm() {
        run();

        assertThat(docker("top", name)).contains("@/opt/proglog/dev.options").hasLineCount(2);
        docker("stop", name);
        assertThat(state("ExitCode")).isEqualTo("143");
    }

    // Docker mounts a tmpfs with noexec, so no library can be loaded from a writable directory.
    @Test
    void servesEveryCodecOnAReadOnlyRootAsAnyUser() throws Exception {
        run("--read-only", "--tmpfs=/var/lib/proglog:mode=1777", "--cap-drop=ALL", ANY_USER);

        for (String codec : List.of("gzip", "snappy", "lz4", "zstd")) {
            RoundTrip.produce(address, codec, codec);
        }

        assertThat(RoundTrip.run(address, "none"))
                .containsExactly("gzip", "snappy", "lz4", "zstd", "none");
    }

    @Test
    void keepsItsDataUntilItIsRemoved() throws Exception {
        run();
        RoundTrip.produce(address, "pen", "none");

        docker("restart", name);
        awaitStart(2);
        assertThat(RoundTrip.run(address, "ink")).containsExactly("pen", "ink");

        docker("rm", "--force", "--volumes", name);
        run();
        assertThat(RoundTrip.run(address, "pad")).containsExactly("pad");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--user=10001:10001", ANY_USER})
    void keepsItsDataOnItsVolume(String user) throws Exception {
        keepsItsData(user, "--volume=" + name + ":/var/lib/proglog");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--user=10001:10001", ANY_USER})
    void keepsItsDataOnKafkasVolume(String user) throws Exception {
        keepsItsData(
                user,
                "--volume=" + name + ":/var/lib/kafka/data",
                "--env=KAFKA_LOG_DIRS=/var/lib/kafka/data");
    }

    private void keepsItsData(String... options) throws Exception {
        run(options);
        RoundTrip.produce(address, "pen", "none");

        docker("rm", "--force", "--volumes", name);
        run(options);

        assertThat(RoundTrip.run(address, "ink")).containsExactly("pen", "ink");
    }
}
