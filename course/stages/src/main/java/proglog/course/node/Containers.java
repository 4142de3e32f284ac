package proglog.course.node;

import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import proglog.Deadline;
import proglog.consensus.ClusterNode;
import proglog.course.Engines;

/// Three nodes that come back as pods do: in new containers, and often at each other's addresses.
/// The first node to come back alone has lost its volume.
final class Containers implements Nodes, AutoCloseable {

    private static final List<String> NAMES = List.of("mylog-0", "mylog-1", "mylog-2");

    private final String network = "mylog-" + UUID.randomUUID();
    // The published ports: the one for clients, and the admin port in the place of Raft's.
    private final List<ClusterNode> nodes = Engines.localNodes(NAMES.toArray(String[]::new));
    private final String image;
    private final Path certs;
    private final ChannelCredentials root;
    private boolean hasLostADisk;
    private boolean isReversed;

    Containers(String image, Path folder) throws IOException {
        this.image = image;
        this.certs = Image.certificates(folder, NAMES);
        this.root = SecureChecks.client(certs, "root");
        certs.toFile().setExecutable(true, false);
        for (File file : Objects.requireNonNull(certs.toFile().listFiles())) {
            file.setReadable(true, false);
        }
        Image.run("docker", "network", "create", network);
    }

    @Override
    public List<ClusterNode> all() {
        return nodes;
    }

    private String id(ClusterNode node) { // of its container and its volume
        return network + "-" + node.name();
    }

    @Override
    public void start(List<ClusterNode> some) throws IOException {
        if (some.size() == 1 && !hasLostADisk) {
            hasLostADisk = true;
            Image.run("docker", "volume", "rm", id(some.getFirst()));
        }
        isReversed ^= some.size() == nodes.size(); // Docker hands out addresses in order
        for (ClusterNode node : isReversed ? some.reversed() : some) {
            String words =
                    "docker run -d --name %1$s -v %1$s:/var/lib/mylog --network %2$s --network-alias %3$s -e MYLOG_NAME=%3$s -e MYLOG_PEERS=%4$s -e MYLOG_ENGINE -p %5$s:8400 -p %6$s:8403"
                            .formatted(
                                    id(node),
                                    network,
                                    node.name(),
                                    String.join(",", NAMES),
                                    node.rpcAddress(),
                                    node.raftAddress());
            List<String> command = new ArrayList<>(List.of(words.split(" ", -1)));
            command.addAll(List.of("-v", certs + ":/etc/mylog/certs:ro", image));
            Image.run(command.toArray(String[]::new));
        }
        Deadline deadline = Deadline.after(Duration.ofMinutes(1));
        for (ClusterNode node : some) {
            if (!deadline.poll(Duration.ofMillis(200), () -> isReady(node))) {
                throw new IOException(
                        node.name()
                                + " is not ready:\n"
                                + Image.run("docker", "logs", "--tail", "20", id(node)));
            }
        }
    }

    private static boolean isReady(ClusterNode node) {
        try {
            var probe =
                    URI.create("http://" + node.raftAddress() + "/ready").toURL().openConnection();
            probe.setReadTimeout(5_000);
            probe.getInputStream().close();
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    @Override
    public void kill(List<ClusterNode> some) {
        try {
            for (ClusterNode node : some) {
                Image.run("docker", "rm", "--force", id(node));
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public void requireRunning() {} // a container that has ended does not become ready

    @Override
    public ManagedChannel connect(String address) {
        int named = NAMES.indexOf(address.replace(":8400", ""));
        return Grpc.newChannelBuilder(named < 0 ? address : nodes.get(named).rpcAddress(), root)
                .build();
    }

    @Override
    public void close() throws IOException {
        kill(nodes);
        for (ClusterNode node : nodes) {
            Image.run("docker", "volume", "rm", "--force", id(node));
        }
        Image.run("docker", "network", "rm", network);
    }
}
