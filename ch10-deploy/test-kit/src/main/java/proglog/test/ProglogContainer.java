package proglog.test;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.startupcheck.OneShotStartupCheckStrategy;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.utility.DockerImageName;
import proglog.loadbalance.Proglog;

/// A node from the container image, for Testcontainers 2. `withEnv` changes the node's settings.
/// Not thread-safe, but any thread may call [#connect].
///
/// ```java
/// try (var node = new ProglogContainer("proglog:0.1.0-SNAPSHOT")) {
///     node.start();
///     try (Proglog proglog = node.connect()) {
///         proglog.logs().create("orders");
///     }
/// }
/// ```
public final class ProglogContainer extends GenericContainer<ProglogContainer> {

    private static final int PORT = 8400;
    private static final int ADMIN_PORT = 8403;
    private static final Duration START = Duration.ofMinutes(2);
    private static final String MADE = "/var/lib/proglog/certs";
    private static final List<String> FILES =
            List.of(
                    "ca.pem",
                    "server.pem",
                    "server-key.pem",
                    "peer.pem",
                    "peer-key.pem",
                    "root.pem",
                    "root-key.pem");

    private volatile Optional<ScratchDirectory> folder = Optional.empty(); // while it runs

    /// A container of `image`, which `./proglog image` builds.
    public ProglogContainer(String image) {
        super(DockerImageName.parse(image));
        withExposedPorts(PORT, ADMIN_PORT)
                .withEnv("PROGLOG_NODE_NAME", "test")
                .withEnv("PROGLOG_BOOTSTRAP", "true")
                .withEnv("PROGLOG_ADVERTISE_ADDR", "127.0.0.1")
                .waitingFor(
                        Wait.forHttp("/health/ready")
                                .forPort(ADMIN_PORT)
                                .withStartupTimeout(START));
    }

    // The container creates the certificates, because that needs Java 25.
    @Override
    protected void configure() {
        ScratchDirectory own = folder.orElseGet(ScratchDirectory::create);
        folder = Optional.of(own);
        try (GenericContainer<?> maker =
                new GenericContainer<>(DockerImageName.parse(getDockerImageName()))) {
            maker.withCommand("certs", "--dir", MADE, "--host", "127.0.0.1", "--host", getHost())
                    .withStartupCheckStrategy(new OneShotStartupCheckStrategy().withTimeout(START))
                    .start();
            Files.createDirectories(own.certificates());
            for (String name : FILES) {
                byte[] content =
                        maker.copyFileFromContainer(MADE + "/" + name, InputStream::readAllBytes);
                Files.write(own.certificates().resolve(name), content);
                withCopyToContainer(Transferable.of(content), "/etc/proglog/certs/" + name);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /// The node's address, for `Proglog.connect` and the option `--addr`. The address names a
    /// single server and not a cluster, because the node does not know its port on the host.
    public String target() {
        return getHost() + ":" + getMappedPort(PORT);
    }

    /// The directory with `ca.pem`, and with `root.pem` and `root-key.pem` of a client that has all
    /// permissions.
    public Path certificates() {
        return running().certificates();
    }

    /// A new client that has all permissions. The caller closes it.
    public Proglog connect() {
        return running().connect(target());
    }

    private ScratchDirectory running() {
        return folder.orElseThrow(() -> new IllegalStateException("the container is not started"));
    }

    @Override
    public void stop() {
        super.stop();
        folder.ifPresent(ScratchDirectory::close);
        folder = Optional.empty();
    }
}
