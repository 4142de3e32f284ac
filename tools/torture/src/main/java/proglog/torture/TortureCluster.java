package proglog.torture;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine;
import proglog.security.cli.CertsCommand;

/// The nodes with their network and disks. For many threads, once it is prepared.
final class TortureCluster implements AutoCloseable {

    private static final int PORT = 8400;

    private final Path certificates;
    private final Optional<VirtualNetwork> network;
    private final List<TortureNode> nodes = new ArrayList<>(); // the last is the restored one
    private volatile List<TortureNode> voters = List.of(); // written by the run's thread

    private TortureCluster(Path certificates, Optional<VirtualNetwork> network) {
        this.certificates = certificates;
        this.network = network;
    }

    /// Prepares the nodes and a spare one, which is the last; starts none.
    static TortureCluster prepare(
            TortureSettings settings, Path directory, Capabilities capabilities)
            throws IOException {
        int count = settings.mostNodes() + 1;
        Optional<VirtualNetwork> network =
                capabilities.can(FaultKind.Need.NETWORK)
                        ? Optional.of(VirtualNetwork.open(count))
                        : Optional.empty();
        TortureCluster cluster = new TortureCluster(directory.resolve("certs"), network);
        try {
            cluster.prepareNodes(settings, directory, capabilities, count);
            cluster.expect(cluster.regular().subList(0, settings.nodes()));
            return cluster;
        } catch (IOException | RuntimeException failure) {
            cluster.close();
            throw failure;
        }
    }

    private void prepareNodes(
            TortureSettings settings, Path directory, Capabilities capabilities, int count)
            throws IOException {
        List<String> hosts = IntStream.rangeClosed(1, count).mapToObj(this::host).toList();
        String apart = loopback(count + 1);
        makeCertificates(Stream.concat(hosts.stream(), Stream.of(apart)).toList());
        Files.createDirectories(accessList());
        for (String file : List.of("model.conf", "policy.csv")) {
            Files.write(
                    accessList().resolve(file),
                    Files.readAllBytes(settings.accessList().resolve(file)));
        }
        NodeStarter starter = new NodeStarter(settings, certificates, hosts);
        Optional<Path> library =
                capabilities.can(FaultKind.Need.SHIM)
                        ? Optional.of(Shim.compile(directory))
                        : Optional.empty();
        for (int number = 1; number <= count; number++) {
            Path own = Files.createDirectories(directory.resolve("n" + number));
            Optional<Shim> shim =
                    library.isPresent()
                            ? Optional.of(Shim.open(library.get(), own.resolve("control")))
                            : Optional.empty();
            nodes.add(
                    TortureNode.of(
                            place(number, own), disk(own, settings, capabilities), shim, starter));
        }
        Path own = Files.createDirectories(directory.resolve("restored"));
        nodes.add(
                TortureNode.of(
                        new TortureNode.Place(
                                count + 1, apart, PORT, List.of(), own.resolve("said.log")),
                        new NodeDisk.Folder(own.resolve("data")),
                        Optional.empty(),
                        starter));
    }

    // Without a network of their own, nodes have different loopback addresses.
    private String host(int number) {
        return network.map(real -> real.address(number)).orElse(loopback(number));
    }

    private static String loopback(int number) {
        long process = ProcessHandle.current().pid();
        return "127.%s.%s.%s".formatted(process / 250 % 250 + 1, process % 250 + 1, number);
    }

    private void makeCertificates(List<String> hosts) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("--dir", certificates.toString()));
        hosts.forEach(host -> arguments.addAll(List.of("--host", host)));
        CommandLine command = CertsCommand.commandLine();
        StringWriter output = new StringWriter();
        command.setOut(new PrintWriter(output));
        command.setErr(new PrintWriter(output, true));
        if (command.execute(arguments.toArray(String[]::new)) != 0) {
            throw new IOException(output.toString().strip());
        }
    }

    private TortureNode.Place place(int number, Path own) {
        List<String> commandPrefix =
                network.map(real -> real.commandPrefix(number)).orElse(List.of());
        return new TortureNode.Place(
                number, host(number), PORT, commandPrefix, own.resolve("said.log"));
    }

    private static NodeDisk disk(Path own, TortureSettings settings, Capabilities capabilities)
            throws IOException {
        return capabilities.can(FaultKind.Need.DISK)
                ? MountedDisk.open(own, settings.partitionBudget().diskMebibytes())
                : new NodeDisk.Folder(Files.createDirectories(own.resolve("data")));
    }

    /// The regular nodes, without the spare.
    List<TortureNode> regular() {
        return nodes.subList(0, nodes.size() - 2);
    }

    /// The regular nodes that belong to the cluster now.
    List<TortureNode> voters() {
        return voters;
    }

    /// Makes `members` the nodes that must run, vote and catch up.
    void expect(List<TortureNode> members) {
        voters = List.copyOf(members);
    }

    /// The regular node with this name.
    TortureNode voter(String name) {
        return voters().stream().filter(node -> node.name().equals(name)).findAny().orElseThrow();
    }

    /// The spare node, which joins and leaves.
    TortureNode spare() {
        return all().getLast();
    }

    /// A node outside the cluster, into which backups are restored.
    TortureNode restored() {
        return nodes.getLast();
    }

    /// The regular nodes and the spare.
    List<TortureNode> all() {
        return nodes.subList(0, nodes.size() - 1);
    }

    /// The cluster's address for the client library.
    String target() {
        return voters().stream()
                .map(node -> node.host() + ":" + node.port())
                .collect(Collectors.joining(",", "proglog:///", ""));
    }

    /// The nodes' own network.
    VirtualNetwork network() {
        return network.orElseThrow(() -> new IllegalStateException("the nodes share one network"));
    }

    /// The directory of the certificates.
    Path certificates() {
        return certificates;
    }

    /// The directory of the nodes' copy of the access list.
    Path accessList() {
        return certificates.resolveSibling("acl");
    }

    /// Kills the nodes, and removes their network and disks.
    @Override
    public void close() {
        nodes.forEach(TortureNode::kill);
        for (TortureNode node : nodes) {
            try {
                node.disk().close();
            } catch (IOException failure) {
                System.err.println("proglog torture: " + failure.getMessage());
            }
        }
        network.ifPresent(VirtualNetwork::close);
    }
}
