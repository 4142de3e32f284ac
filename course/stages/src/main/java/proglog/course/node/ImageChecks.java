package proglog.course.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.images.builder.Transferable;
import proglog.course.Checks;
import proglog.course.Client;
import proglog.course.ClientConfig;
import proglog.course.ReadersRaft;
import proglog.course.Steps;

/// Stage image: the reader's image keeps its log on a volume, is not root, and drains on SIGTERM.
@Tag("external")
@Tag("processes")
@Checks
public abstract class ImageChecks {

    private final Steps story = new Steps();

    /// The main class of the image.
    protected abstract Class<?> main();

    /// The reader's client.
    protected abstract Client client(ClientConfig config);

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES) // each wait has a shorter limit
    void theImageRunsANode(@TempDir Path certs) throws IOException {
        Image.requireDocker();
        String image = "mylog:check-" + UUID.randomUUID();
        try {
            Image.build(main(), image);
        } catch (IOException failure) {
            throw story.story(
                    String.valueOf(failure.getMessage()),
                    "./learn run 10 image does the same.",
                    null);
        }
        try {
            story.step("docker builds the image");
            requireSettings(image);
            requireNode(image, Image.certificates(certs, List.of()));
        } finally {
            Image.run("docker", "rmi", "--force", image);
        }
    }

    /// Only Maven and IDEs run this check, which takes a minute.
    @Test
    @Tag("slow")
    @Tag("cluster")
    @Tag("minutes")
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void threeContainersSurviveNewAddressesAndALostDisk(@TempDir Path certs) throws IOException {
        Image.requireDocker();
        String image = Image.build(main(), "mylog:check-" + UUID.randomUUID());
        try (Containers nodes = new Containers(image, certs)) {
            for (Audit audit : Kills.run(nodes, this::client, 2, story::step)) {
                story.require(audit.isClean(), audit.summary(), audit.examples().toString());
            }
        } finally {
            Image.run("docker", "rmi", "--force", image);
        }
    }

    private void requireSettings(String image) throws IOException {
        story.require(
                Image.run("docker", "inspect", "-f", "{{json .Config}}", image)
                        .matches("(?s).*\"Volumes\":\\{[^\\]]*\"/var/lib/mylog/?\".*"),
                "The log is in the container's own layer, so it is deleted with the container.",
                "Declare /var/lib/mylog as a VOLUME.");
        String user = Image.run("docker", "inspect", "-f", "{{.Config.User}}", image);
        story.require(
                user.matches("10001(:10001)?"),
                "The node runs as %s.".formatted(user.isEmpty() ? "root" : user),
                "Say USER 10001:10001. Kubernetes can tell only from a number that it is not"
                        + " root.");
    }

    private void requireNode(String image, Path certs) throws IOException {
        List<String> said = new CopyOnWriteArrayList<>();
        try (GenericContainer<?> node = new GenericContainer<>(image)) {
            for (String file : List.of("ca", "server", "server-key", "peer", "peer-key")) {
                byte[] pem = Files.readAllBytes(certs.resolve(file + ".pem"));
                node.withCopyToContainer(Transferable.of(pem), "/etc/mylog/certs/" + file + ".pem");
            }
            story.step("a container starts with certificates, and with no other settings");
            // It waits for the first words, so that a node that has failed costs no time-out.
            node.withExposedPorts(8403)
                    .withLogConsumer(frame -> said.add(frame.getUtf8String()))
                    .waitingFor(
                            Wait.forLogMessage("(?s).*(serves clients|cannot start|Error).*", 1)
                                    .withStartupTimeout(Duration.ofMinutes(2)))
                    .start();
            if (!node.getLogs().contains("serves clients")) {
                throw new ContainerLaunchException(node.getLogs());
            }
            story.require(
                    node.getLogs()
                            .matches("(?s).* runs (%s|jraft|atomix).*".formatted(ReadersRaft.NAME)),
                    "The node does not run your Raft.",
                    "Start app/mylog.jar.");
            Wait.forHttp("/ready").forPort(8403).waitUntilReady(node);
            story.step("it is ready, and docker stop sends SIGTERM");
            Image.run("docker", "stop", "-t", "20", node.getContainerId());
            story.require(
                    node.getLogs().contains("has drained"),
                    "The node was killed, and has not drained.",
                    "Only process 1 gets the signal. Write ENTRYPOINT as a list that begins with"
                            + " \"java\".");
        } catch (ContainerLaunchException | IllegalStateException failure) {
            throw story.story(
                    "The node has not become ready. It said:\n"
                            + String.join("\n", String.join("", said).lines().limit(8).toList()),
                    "Keep app and lib side by side, and give /var/lib/mylog to the user: COPY"
                            + " --chown, before VOLUME.",
                    failure);
        }
    }
}
