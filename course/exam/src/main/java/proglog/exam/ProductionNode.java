package proglog.exam;

import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import proglog.HostPort;
import proglog.agent.Agent;
import proglog.agent.Configuration;
import proglog.agent.Setting;
import proglog.course.NodeConfig;
import proglog.course.RunningNode;
import proglog.course.node.Launcher;
import proglog.course.node.NodeProgram;
import proglog.course.node.ProcessCluster;

/// The node of `proglog serve` with its default settings, in the place of a reader's node. So one
/// launcher starts and kills all entrants. Thread-safe.
record ProductionNode(Agent agent) implements RunningNode {

    private static final String ACL = "proglog.exam.acl";

    /// @param acl the directory of the ACL
    static Entrant entrant(List<Path> classPath, Path acl) {
        List<String> flags = List.of("-D" + ACL + "=" + acl);
        return new Entrant(
                Scorecard.PRODUCTION,
                new NodeProgram(ProductionNode.class.getName(), classPath, flags),
                true);
    }

    static void main(String[] arguments) {
        System.exit(
                Launcher.run(
                        ProductionNode.class,
                        ProductionNode::start,
                        _ -> {
                            throw new IllegalArgumentException("only the exam starts this node");
                        },
                        arguments));
    }

    private static ProductionNode start(NodeConfig config) throws IOException {
        HostPort raft = HostPort.parse(config.self().raftAddress());
        Path certs = ProcessCluster.certificates(config.folder().resolve("..").normalize());
        Path acl = Path.of(System.getProperty(ACL));
        Map<Setting, String> flags = new EnumMap<>(Setting.class);
        Map.of(
                        Setting.DATA_DIR, config.folder(),
                        Setting.ACL_MODEL_FILE, acl.resolve("model.conf"),
                        Setting.ACL_POLICY_FILE, acl.resolve("policy.csv"),
                        Setting.SERVER_TLS_CERT_FILE, certs.resolve("server.pem"),
                        Setting.SERVER_TLS_KEY_FILE, certs.resolve("server-key.pem"),
                        Setting.SERVER_TLS_CA_FILE, certs.resolve("ca.pem"),
                        Setting.PEER_TLS_CERT_FILE, certs.resolve("peer.pem"),
                        Setting.PEER_TLS_KEY_FILE, certs.resolve("peer-key.pem"),
                        Setting.PEER_TLS_CA_FILE, certs.resolve("ca.pem"))
                .forEach((setting, path) -> flags.put(setting, path.toString()));
        Map.of(
                        Setting.RPC_PORT, config.rpcSocket().getPort(),
                        Setting.RAFT_PORT, raft.port(),
                        Setting.GOSSIP_PORT, Sitting.sparePort(raft.port()),
                        Setting.ADMIN_PORT, 0)
                .forEach((setting, port) -> flags.put(setting, port.toString()));
        flags.put(Setting.NODE_NAME, config.self().name());
        if (config.isFounder()) {
            flags.put(Setting.BOOTSTRAP, "true");
        } else {
            int founder = Sitting.sparePort(config.seeds().getFirst().getPort());
            flags.put(Setting.START_JOIN_ADDRS, raft.host() + ":" + founder);
        }
        return new ProductionNode(Agent.start(Configuration.withoutFile(flags, Map.of())));
    }

    @Override
    public CompletableFuture<String> failure() {
        return agent.failure();
    }

    @Override
    public void close() {
        agent.close();
    }
}
