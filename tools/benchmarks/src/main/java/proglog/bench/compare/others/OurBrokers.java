package proglog.bench.compare.others;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.CommonClientConfigs;
import proglog.bench.Ports;
import proglog.bench.cluster.ServeCommand;
import proglog.bench.rpc.LoopbackTls;
import proglog.security.TlsFiles;

/// Three processes of `proglog serve` in the place of Kafka's brokers.
final class OurBrokers {

    private static final int NODES = 3;

    private OurBrokers() {}

    /// Starts a cluster in a new `directory`. Returns when all nodes have joined.
    static KafkaCluster start(ServeCommand serve, String version, Path directory, boolean hasTls)
            throws IOException, InterruptedException {
        return start(serve, version, directory, hasTls, freePorts(), List.of(), List.of());
    }

    /// The ports of each node, and a last set from which the nodes take their Kafka ports.
    static List<Ports> freePorts() {
        return Ports.free(NODES + 1);
    }

    /// The same on these [#freePorts], with further options of the JVMs and of `serve`.
    static KafkaCluster start(
            ServeCommand serve,
            String version,
            Path directory,
            boolean hasTls,
            List<Ports> ports,
            List<String> jvmOptions,
            List<String> options)
            throws IOException, InterruptedException {
        Path home = Files.createDirectories(directory).toAbsolutePath();
        serve.copyAcl(home);
        LoopbackTls.create(home.resolve("certs")).close();
        Encryption encryption =
                hasTls
                        ? Encryption.mutualTls(TlsFiles.in(home.resolve("certs"), "root"))
                        : Encryption.none();
        Ports spare = ports.getLast();
        List<Integer> kafkaPorts = List.of(spare.rpc(), spare.gossip(), spare.raft());
        Map<String, String> client = new HashMap<>(encryption.kafkaSettings(home));
        client.put(
                CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, KafkaCluster.addresses(kafkaPorts));
        return KafkaCluster.start(
                version,
                client,
                servers -> {
                    for (int node = 0; node < NODES; node++) {
                        List<String> command = new ArrayList<>(serve.ofNode(home, ports, node));
                        command.addAll(command.indexOf("-cp"), jvmOptions);
                        command.addAll(options);
                        command.add("--kafka-port=" + kafkaPorts.get(node));
                        command.add("--kafka-plaintext=" + !hasTls);
                        servers.add(Server.start(command, home.resolve("node-" + node)));
                    }
                });
    }
}
