package proglog.consensus;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import proglog.HostPort;
import proglog.discovery.DiscoveryOptions;
import proglog.discovery.Member;
import proglog.discovery.MembershipConfig;
import proglog.discovery.Periods;

/// The options of a node of a cluster; a mixin for picocli, which fills it.
public final class NodeOptions {

    @Mixin private DiscoveryOptions discovery = new DiscoveryOptions();

    @Option(
            names = "--port",
            defaultValue = "${env:PROGLOG_PORT:-8400}",
            description = "Port for clients. Default: PROGLOG_PORT, or 8400.")
    private int port;

    @Option(
            names = "--raft-port",
            defaultValue = "${env:PROGLOG_RAFT_PORT:-8402}",
            description =
                    "Port for Raft traffic between nodes. Default: PROGLOG_RAFT_PORT, or 8402.")
    private int raftPort;

    @Option(
            names = "--admin-port",
            defaultValue = "${env:PROGLOG_ADMIN_PORT:-8403}",
            description =
                    "Port for health checks and metrics. Default: PROGLOG_ADMIN_PORT, or 8403.")
    private int adminPort;

    @Option(
            names = "--data",
            paramLabel = "<dir>",
            defaultValue = "${env:PROGLOG_DATA:-data}",
            description = "The node's data directory. Default: PROGLOG_DATA, or data.")
    private Path data = Path.of("data");

    @Option(
            names = "--bootstrap",
            description =
                    "Start a new cluster with this node as the only voter. Ignored by a node that"
                            + " was started before.")
    private boolean bootstrap;

    @Option(
            names = "--leave-on-stop",
            description =
                    "Leave the cluster and its voters on shutdown. Use this for a node that will"
                            + " not come back.")
    private boolean leaveOnStop;

    @Option(
            names = "--engine",
            paramLabel = "<engine>",
            defaultValue = "${env:PROGLOG_ENGINE:-jraft}",
            description =
                    "Raft implementation: jraft, atomix or course. Default: PROGLOG_ENGINE, or"
                            + " jraft.")
    private String engine = "";

    @Option(
            names = "--election-timeout",
            paramLabel = "<time>",
            defaultValue =
                    "${env:PROGLOG_ELECTION_TIMEOUT:-"
                            + ConsensusConfig.ELECTION_TIMEOUT_SECONDS
                            + "s}",
            converter = TimeoutConverter.class,
            description =
                    "How long a node waits for its leader before it starts an election: 300ms,"
                            + " 1s, or a number of milliseconds. Default: ${DEFAULT-VALUE}.")
    private Duration electionTimeout = Duration.ZERO;

    @Option(
            names = "--segment-bytes",
            paramLabel = "<n>",
            defaultValue = "67108864",
            description = "Size of a segment file. Default: ${DEFAULT-VALUE}.")
    private long segmentBytes;

    @Option(
            names = "--snapshot-bytes",
            paramLabel = "<n>",
            defaultValue = "1073741824",
            description = "Growth of the log between snapshots. Default: ${DEFAULT-VALUE}.")
    private long snapshotBytes;

    @Option(
            names = "--retain-bytes",
            paramLabel = "<n>",
            defaultValue = "9223372036854775807",
            description =
                    "Delete the oldest records while the log exceeds this size. Default:"
                            + " never.")
    private long retainBytes;

    @Option(
            names = "--retain-hours",
            paramLabel = "<n>",
            defaultValue = "1000000000",
            description = "Delete records that are older than this. Default: never.")
    private long retainHours;

    /// The node's name.
    String name() {
        return discovery.nodeName();
    }

    /// The configuration that the options give.
    NodeConfig config() throws UnknownHostException {
        return new NodeConfig(
                discovery.clusterId(),
                consensus(),
                engine(),
                membership(),
                bound(raftPort),
                leaveOnStop);
    }

    // Gossip tells other nodes the addresses.
    private MembershipConfig membership() {
        return discovery
                .config()
                .withPeriods(Periods.quiet())
                .withTag(Member.RPC, self().rpcAddress())
                .withTag(Member.RAFT, self().raftAddress());
    }

    /// Rejects invalid options, before anything is started.
    void requireSensible() {
        var _ = engine();
        var _ = consensus();
        var _ = membership();
    }

    private EngineKind engine() {
        return EngineKind.of(engine);
    }

    private ClusterNode self() {
        return new ClusterNode(
                name(),
                new HostPort(discovery.host(), raftPort).toString(),
                new HostPort(discovery.host(), port).toString());
    }

    private ConsensusConfig consensus() {
        ConsensusConfig config =
                ConsensusConfig.of(self(), data)
                        .withElectionTimeout(electionTimeout)
                        .withFiles(segmentBytes, snapshotBytes)
                        .withRetention(retainBytes, Duration.ofHours(retainHours));
        return bootstrap ? config.withFounders(List.of(self())) : config;
    }

    InetSocketAddress rpcBind() throws UnknownHostException {
        return bound(port);
    }

    InetSocketAddress adminBind() throws UnknownHostException {
        return bound(adminPort);
    }

    private InetSocketAddress bound(int to) throws UnknownHostException {
        return new InetSocketAddress(InetAddress.getByName(discovery.bind()), to);
    }
}
