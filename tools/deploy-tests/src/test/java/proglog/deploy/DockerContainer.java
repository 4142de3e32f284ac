package proglog.deploy;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.HealthCheck;
import com.github.dockerjava.api.model.HostConfig;
import java.util.List;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.Network;

/// A container that is deleted when closed. For many threads.
final class DockerContainer implements AutoCloseable {

    private static final long MEMORY = 768L << 20;

    private final DockerClient engine;
    private final String id;

    private DockerContainer(DockerClient engine, String id) {
        this.engine = engine;
        this.id = id;
    }

    /// Creates and starts a container in `network`.
    static DockerContainer start(ContainerPlan plan, Network network) {
        DockerClient engine = DockerClientFactory.instance().client();
        CreateContainerCmd create =
                engine.createContainerCmd(plan.image())
                        .withHostName(plan.name())
                        .withAliases(plan.name())
                        .withCmd(plan.arguments())
                        .withEnv(
                                plan.environment().entrySet().stream()
                                        .map(one -> one.getKey() + "=" + one.getValue())
                                        .toList())
                        .withHealthcheck(new HealthCheck().withInterval(plan.health().toNanos()))
                        .withHostConfig(hostConfig(plan, network));
        DockerContainer dockerContainer = new DockerContainer(engine, create.exec().getId());
        engine.startContainerCmd(dockerContainer.id).exec();
        return dockerContainer;
    }

    private static HostConfig hostConfig(ContainerPlan plan, Network network) {
        return HostConfig.newHostConfig()
                .withNetworkMode(network.getId())
                .withBinds(plan.mounts())
                .withReadonlyRootfs(true)
                .withCapDrop(Capability.ALL)
                .withSecurityOpts(List.of("no-new-privileges"))
                .withMemory(MEMORY);
    }

    /// Stops it with SIGTERM, and kills it after `seconds`.
    void stop(int seconds) {
        engine.stopContainerCmd(id).withTimeout(seconds).exec();
    }

    ContainerState state() {
        return inspect().getState();
    }

    boolean isRunning() {
        return Boolean.TRUE.equals(state().getRunning());
    }

    InspectContainerResponse inspect() {
        return engine.inspectContainerCmd(id).exec();
    }

    /// Its output.
    String said() {
        ContainerLog text = new ContainerLog();
        try {
            engine.logContainerCmd(id)
                    .withStdOut(true)
                    .withStdErr(true)
                    .exec(text)
                    .awaitCompletion();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return text.toString();
    }

    /// Deletes it; volumes with a name stay.
    @Override
    public void close() {
        try {
            engine.removeContainerCmd(id).withForce(true).withRemoveVolumes(true).exec();
        } catch (NotFoundException _) {
            // closed already
        }
    }
}
