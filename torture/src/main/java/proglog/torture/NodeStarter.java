package proglog.torture;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import proglog.cli.ProcessControl;

/// Starts nodes as processes of `proglog run ch08`, which are killed when this one exits.
/// Immutable.
///
/// @param program main class, JVM flags and options
/// @param certificates their directory
/// @param accessList directory of model.conf and policy.csv
/// @param engine the consensus engine
/// @param hosts the addresses of all nodes
record NodeStarter(
        NodeProgram program,
        Path certificates,
        Path accessList,
        String engine,
        List<String> hosts) {

    private static final int GOSSIP_PORT = 8401;
    private static final int MEBIBYTE = 1024 * 1024;
    private static final List<String> JVM_FLAGS =
            List.of(
                    "-Xmx256m",
                    "-XX:TieredStopAtLevel=1",
                    "-XX:+UseSerialGC",
                    "-XX:+UseCompactObjectHeaders",
                    "-XX:-UsePerfData",
                    "--enable-native-access=ALL-UNNAMED",
                    "--sun-misc-unsafe-memory-access=allow",
                    "--add-opens=java.base/java.util=ALL-UNNAMED",
                    "--add-opens=java.base/java.util.concurrent.atomic=ALL-UNNAMED");

    NodeStarter {
        hosts = List.copyOf(hosts);
    }

    /// How a node joins its cluster.
    enum Mode {
        /// Starts a new cluster.
        BOOTSTRAP,
        /// Joins for good.
        JOIN,
        /// Joins, and gives up its vote when it stops.
        JOIN_TEMPORARILY
    }

    /// Starts `node`, and appends its output to its log file.
    ProcessControl start(TortureNode node, Mode mode) throws IOException {
        List<String> command = new ArrayList<>(node.commandPrefix());
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(JVM_FLAGS);
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.addAll(program.java());
        command.addAll(arguments(node, mode));
        ProcessBuilder builder =
                new ProcessBuilder(ProcessControl.inOwnSession(command))
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(node.logFile().toFile()));
        builder.environment().putAll(node.environment());
        Process process = builder.start();
        process.getOutputStream().close();
        return ProcessControl.ofChild(process);
    }

    private List<String> arguments(TortureNode node, Mode mode) {
        List<String> arguments =
                new ArrayList<>(
                        List.of(
                                "--node-name", node.name(),
                                "--bind", node.host(),
                                "--port", String.valueOf(node.port()),
                                "--gossip-port", String.valueOf(GOSSIP_PORT),
                                "--raft-port", "8402",
                                "--admin-port", "8403",
                                "--data", node.disk().data().toString(),
                                "--certs", certificates.toString(),
                                "--acl-model", accessList.resolve("model.conf").toString(),
                                "--acl-policy", accessList.resolve("policy.csv").toString(),
                                "--cluster-id", "torture",
                                "--engine", engine,
                                "--segment-bytes", String.valueOf(MEBIBYTE),
                                "--snapshot-bytes", String.valueOf(MEBIBYTE / 4)));
        if (mode == Mode.BOOTSTRAP) {
            arguments.add("--bootstrap");
        } else {
            arguments.add("--join");
            arguments.add(
                    hosts.stream()
                            .filter(host -> !host.equals(node.host()))
                            .map(host -> host + ":" + GOSSIP_PORT)
                            .collect(Collectors.joining(",")));
        }
        if (mode == Mode.JOIN_TEMPORARILY) {
            arguments.add("--leave-on-stop");
        }
        arguments.addAll(program.options());
        return arguments;
    }
}
