package proglog.cli.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import proglog.kafka.network.UsersFile;
import proglog.storage.DurableFiles;

/// The directory of a local cluster. [ClusterFiles] must know each of its files. Immutable.
///
/// ```
/// .proglog-cluster     marks the directory as one that `up` has taken
/// cluster.properties   number of nodes, and the first port
/// moving               exists until all nodes know their new ports
/// lock                 held by a command that starts or stops nodes
/// certs/               of the CA, the nodes and the clients
/// acl/                 the ACL, and the users file
/// console-token        for the admin ports
/// kcat.conf            for Kafka's clients, as client.properties
/// node-0/              node.yaml, data/, log, and pid, which the node locks while it runs
/// node-1/              ...
/// ```
public record ClusterDirectory(Path path) {

    public Path certificates() {
        return path.resolve("certs");
    }

    public Path accessModel() {
        return path.resolve("acl").resolve("model.conf");
    }

    public Path accessPolicy() {
        return path.resolve("acl").resolve("policy.csv");
    }

    public Path users() {
        return accessPolicy().resolveSibling(UsersFile.NAME);
    }

    public Path kcatSettings() {
        return path.resolve("kcat.conf");
    }

    public Path clientSettings() {
        return path.resolve("client.properties");
    }

    public Path lock() {
        return path.resolve("lock");
    }

    public Path moving() {
        return path.resolve("moving");
    }

    /// The plan of the cluster, if there is one.
    public Optional<ClusterPlan> plan() throws IOException {
        try {
            return Optional.of(ClusterPlan.parse(Files.readString(planFile())));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IllegalArgumentException damaged) {
            throw new IOException("%s: %s".formatted(planFile(), damaged.getMessage()), damaged);
        }
    }

    /// Saves the plan atomically.
    public void write(ClusterPlan plan) throws IOException {
        new ClusterFiles(this).mark();
        DurableFiles.replace(planFile(), plan.text());
    }

    private Path planFile() {
        return path.resolve("cluster.properties");
    }

    /// The nodes of `plan`, in order.
    public List<LocalNode> nodes(ClusterPlan plan) {
        return IntStream.range(0, plan.nodes())
                .mapToObj(
                        index -> new LocalNode(path, index, plan.port() + LocalNode.PORTS * index))
                .toList();
    }

    /// The existing nodes, in order; empty without a cluster.
    public List<LocalNode> nodes() throws IOException {
        return plan().map(this::nodes).orElse(List.of());
    }

    /// The nodes that have a directory, even if the plan is lost or no longer has them. They have
    /// no ports.
    public List<LocalNode> nodesWithFiles() {
        return IntStream.range(0, ClusterPlan.MAX_NODES)
                .mapToObj(index -> new LocalNode(path, index, 0))
                .filter(node -> Files.isDirectory(node.folder()))
                .toList();
    }

    /// Writes the settings file of each node of `plan`.
    public void writeSettings(ClusterPlan plan) throws IOException {
        List<LocalNode> all = nodes(plan);
        for (LocalNode node : all) {
            Files.createDirectories(node.folder());
            DurableFiles.replace(node.settings(), node.yaml(this, all, plan));
        }
    }
}
