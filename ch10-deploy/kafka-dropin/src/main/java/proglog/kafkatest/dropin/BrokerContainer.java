package proglog.kafkatest.dropin;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.PortBinding;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.output.OutputFrame;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.lifecycle.Startables;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.MountableFile;
import proglog.kafkatest.TestBroker;

/// The superclass of Testcontainers' containers for Kafka. It runs a [TestBroker] with the
/// container's variables, and never calls Docker. [#start] and [#stop] are thread-safe.
///
/// @param <SELF> the container's class
public class BrokerContainer<SELF extends BrokerContainer<SELF>> extends GenericContainer<SELF> {

    private static final String LISTENERS = "KAFKA_LISTENERS";

    // Testcontainers sets the advertised listeners itself, and the data ends with the container.
    private static final String INSIDE = "KAFKA_(ADVERTISED_LISTENERS|LOG_DIRS?)";

    private final String imageName;
    private volatile @Nullable String unserved;
    private volatile @Nullable TestBroker broker;

    /// For the constructors of Testcontainers' classes.
    protected BrokerContainer(DockerImageName image) {
        super(image);
        this.imageName = image.asCanonicalNameString();
    }

    @Override
    public synchronized void start() {
        if (broker == null) {
            doStart();
        }
    }

    @Override
    protected void doStart() {
        configure();
        requireServed();
        Startables.deepStart(dependencies).join();
        broker = DropIn.start(settings());
        try {
            containerIsStarted(new InspectContainerResponse(), false);
        } catch (RuntimeException failure) {
            stop();
            throw failure;
        }
    }

    private void requireServed() {
        String reason = unserved;
        if (getNetwork() != null || getNetworkMode() != null || listeners().contains("TC-")) {
            reason = "Docker's network";
        } else if (!getBinds().isEmpty()) {
            reason = "files in the container";
        } else if (!String.join(" ", getCommandParts()).contains("testcontainers_start.sh")
                || preparesItself(getClass())) {
            reason = "a command in the container";
        }
        if (reason != null) {
            throw DropIn.unserved(reason);
        }
    }

    // A subclass overrides these two methods to work inside the container before Kafka starts.
    private static boolean preparesItself(Class<?> type) {
        return !isOfTestcontainers(type)
                && (Stream.of(type.getDeclaredMethods())
                                .anyMatch(one ->
                                        one.getName().matches("containerIs(Created|Starting)"))
                        || preparesItself(type.getSuperclass()));
    }

    private static boolean isOfTestcontainers(Class<?> type) {
        return type.getName().startsWith("org.testcontainers.");
    }

    private String listeners() {
        return getEnvMap().getOrDefault(LISTENERS, "");
    }

    private boolean listensOn(int port) {
        return listeners().matches(".*:" + port + "\\s*(,.*)?");
    }

    private Map<String, String> settings() {
        Map<String, String> settings = new HashMap<>(getEnvMap());
        settings.keySet()
                .removeIf(name -> !name.matches("KAFKA_.*|CLUSTER_ID") || name.matches(INSIDE));
        StringBuilder listeners = new StringBuilder();
        for (String fixed : getPortBindings()) {
            PortBinding binding = PortBinding.parse(fixed);
            if (!listensOn(binding.getExposedPort().getPort())) {
                throw DropIn.unserved("the container's port " + binding.getExposedPort().getPort());
            }
            listeners.append(
                    "FIXED%1$s://:%1$s,".formatted(binding.getBinding().getHostPortSpec()));
        }
        settings.put(LISTENERS, listeners + DropIn.onFreePorts(listeners()));
        return settings;
    }

    @Override
    public synchronized void stop() {
        TestBroker running = broker;
        if (running != null) {
            try (running) {
                containerIsStopping(new InspectContainerResponse());
            } finally {
                broker = null;
            }
            containerIsStopped(new InspectContainerResponse());
        }
    }

    @Override
    public boolean isRunning() {
        return broker != null;
    }

    @Override
    public boolean isCreated() {
        return isRunning();
    }

    @Override
    public String getHost() {
        return "localhost";
    }

    @Override
    public Integer getMappedPort(int port) {
        TestBroker running = broker;
        if (running == null) {
            throw new IllegalStateException("a container has mapped ports only while it runs");
        } else if (!listensOn(port)) {
            throw DropIn.unserved("the container's port " + port);
        }
        return DropIn.port(running);
    }

    // The inherited method pulls the image.
    @Override
    public String getDockerImageName() {
        return imageName;
    }

    @Override
    public String toString() {
        return "Proglog in place of " + imageName;
    }

    // The broker's log is not Kafka's, and is shown only after a failure.
    @Override
    public void followOutput(Consumer<OutputFrame> consumer) {}

    @Override
    public void followOutput(Consumer<OutputFrame> consumer, OutputFrame.OutputType... types) {}

    @Override
    public SELF withCopyToContainer(Transferable content, String path) {
        unserved = "files in the container";
        return self();
    }

    @Override
    public SELF withCopyFileToContainer(MountableFile file, String path) {
        return withCopyToContainer(file, path);
    }

    @Override
    public SELF withCreateContainerCmdModifier(Consumer<CreateContainerCmd> modifier) {
        if (!isOfTestcontainers(modifier.getClass())) { // its own only sets the entry point
            unserved = "a modifier of Docker's command";
        }
        return self();
    }

    // Each inherited method that needs Docker calls one of these three.
    @Override
    public DockerClient getDockerClient() {
        throw needsDocker();
    }

    @Override
    public String getContainerId() {
        throw needsDocker();
    }

    @Override
    public InspectContainerResponse getContainerInfo() {
        throw needsDocker();
    }

    private static UnsupportedOperationException needsDocker() {
        return DropIn.unserved("a call of Docker, such as a command in the container");
    }
}
