package proglog.torture;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import proglog.cli.node.ProcessControl;

/// Starts nodes as processes of `proglog serve`. Immutable.
///
/// @param settings those of the run
/// @param certificates their directory
/// @param hosts the addresses of all nodes
record NodeStarter(TortureSettings settings, Path certificates, List<String> hosts) {

    private static final int GOSSIP_PORT = 8401;
    private static final List<String> JVM_FLAGS =
            List.of(
                    "-XX:TieredStopAtLevel=1",
                    "-XX:+UseSerialGC",
                    "-XX:+UseCompactObjectHeaders",
                    "-XX:-UsePerfData",
                    "-XX:MetaspaceSize=128m",
                    "-Dio.netty.jfr.enabled=false",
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
        JOIN_TEMPORARILY,
        /// Is the only node of a cluster that was restored from a backup.
        RESTORED
    }

    /// Starts `node`, and appends its output to its log file. In an upgrade, its first start is one
    /// of the former version, whose output has a file of its own and is not judged.
    Process start(TortureNode node, Mode mode, boolean isFirst) throws IOException {
        NodeProgram program =
                settings.former()
                        .filter(_ -> isFirst && (mode == Mode.BOOTSTRAP || mode == Mode.JOIN))
                        .orElse(settings.program());
        return run(program, List.of("serve"), node, mode);
    }

    /// Starts `proglog restore` for `node`.
    Process restore(TortureNode node, Path backup) throws IOException {
        List<String> words = List.of("restore", "--from", backup.toString());
        return run(settings.program(), words, node, Mode.RESTORED);
    }

    /// Starts a client command as `root`, and appends its output to `output`.
    Process command(List<String> words, Path output) throws IOException {
        List<String> command = java(settings.program(), words);
        command.add("--certs=" + certificates);
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()))
                .start();
    }

    private List<String> java(NodeProgram program, List<String> words) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("-Xmx%sm".formatted(settings.partitionBudget().heapMebibytes()));
        command.addAll(JVM_FLAGS);
        command.add("-cp");
        command.add(
                program.classPath().stream()
                        .map(Path::toString)
                        .collect(Collectors.joining(File.pathSeparator)));
        command.addAll(program.java());
        command.addAll(words);
        return command;
    }

    private Process run(NodeProgram program, List<String> words, TortureNode node, Mode mode)
            throws IOException {
        List<String> command = new ArrayList<>(node.commandPrefix());
        command.addAll(java(program, words));
        if (settings.grows() && program.equals(settings.program())) {
            command.add("--zone=" + Growth.zone(node));
        }
        command.addAll(common(node));
        command.addAll(membership(node, mode));
        boolean hasLogs = settings.logs() > 0;
        if (mode == Mode.JOIN_TEMPORARILY && hasLogs) {
            command.add("--max-log-copies=0"); // it leaves without a move
        } else if (hasLogs) {
            command.add("--max-log-copies=" + settings.partitionBudget().replicaLimit());
        }
        if (hasLogs && mode != Mode.RESTORED) {
            command.add("--admin-open=true"); // for the reasons of the readiness probe
        }
        if (hasLogs && (mode != Mode.RESTORED || settings.hasTransactions())) {
            command.add("--kafka-port=" + KafkaClients.PORT);
        }
        command.addAll(program.options());
        Path output =
                program.equals(settings.program())
                        ? node.logFile()
                        : node.logFile().resolveSibling("said-before-upgrade.log");
        ProcessBuilder builder =
                new ProcessBuilder(ProcessControl.inOwnSession(command))
                        .directory(
                                certificates
                                        .resolve("..")
                                        .toFile()) // by default they are in ./certs
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
        builder.environment().putAll(node.environment());
        Process process = builder.start();
        process.getOutputStream().close();
        return process;
    }

    private List<String> common(TortureNode node) {
        Path accessList = certificates.resolveSibling("acl").toAbsolutePath();
        return List.of(
                "--node-name", node.name(),
                "--bind-addr", node.host(),
                "--rpc-port", String.valueOf(node.port()),
                "--gossip-port", String.valueOf(GOSSIP_PORT),
                "--data-dir", node.disk().data().toString(),
                "--acl-model-file", accessList.resolve("model.conf").toString(),
                "--acl-policy-file", accessList.resolve("policy.csv").toString(),
                "--engine", settings.engine(),
                "--segment-bytes", String.valueOf(settings.budget().segmentBytes()),
                "--snapshot-bytes", String.valueOf(settings.budget().snapshotBytes()));
    }

    private List<String> membership(TortureNode node, Mode mode) {
        String cluster = "--cluster-id=torture";
        String retention = "--retain-bytes=" + settings.budget().retainBytes();
        String others =
                hosts.stream()
                        .filter(host -> !host.equals(node.host()))
                        .map(host -> host + ":" + GOSSIP_PORT)
                        .collect(Collectors.joining(",", "--start-join-addrs=", ""));
        return switch (mode) {
            case BOOTSTRAP -> List.of(cluster, retention, "--bootstrap");
            case JOIN -> List.of(cluster, retention, others);
            case JOIN_TEMPORARILY -> List.of(cluster, retention, others, "--leave-on-stop");
            case RESTORED -> List.of("--cluster-id=restored");
        };
    }
}
