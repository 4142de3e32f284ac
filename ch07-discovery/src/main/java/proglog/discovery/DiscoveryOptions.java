package proglog.discovery;

import java.util.List;
import picocli.CommandLine.Option;
import proglog.HostPort;

/// The options of a command that joins a cluster; a mixin for picocli, which sets the fields.
public final class DiscoveryOptions {

    @Option(
            names = "--node-name",
            paramLabel = "<name>",
            defaultValue = "${env:HOSTNAME:-localhost}",
            description =
                    "The name of this node, unique in the cluster. Default: HOSTNAME, or"
                            + " localhost.")
    private String nodeName = "";

    @Option(
            names = "--bind",
            paramLabel = "<address>",
            defaultValue = "127.0.0.1",
            description = "The address that all ports listen on. Default: ${DEFAULT-VALUE}.")
    private String bind = "";

    @Option(
            names = "--advertise",
            paramLabel = "<host>",
            defaultValue = "",
            description =
                    "The host under which other nodes reach this one; the node's certificates"
                            + " must name that host. Default: that of --bind.")
    private String advertise = "";

    @Option(
            names = "--gossip-port",
            defaultValue = "${env:PROGLOG_GOSSIP_PORT:-8401}",
            description =
                    "The port for gossip between nodes, 0 for any free port. Default:"
                            + " PROGLOG_GOSSIP_PORT, or 8401.")
    private int gossipPort;

    @Option(
            names = "--join",
            paramLabel = "<place>",
            split = ",",
            description = {
                "Addresses of other nodes: host:port, or dns:///name:port for all addresses of the"
                        + " name; repeatable, or with commas. Default: none, a new cluster."
            })
    private List<String> join = List.of();

    @Option(
            names = "--cluster-id",
            paramLabel = "<id>",
            defaultValue = "proglog",
            description =
                    "The name of the cluster; nodes of other clusters are rejected. Default:"
                            + " ${DEFAULT-VALUE}.")
    private String clusterId = "";

    /// The name of this node.
    public String nodeName() {
        return nodeName;
    }

    /// The address that all ports listen on.
    public String bind() {
        return bind;
    }

    /// The host under which other nodes reach this one.
    public String host() {
        return advertise.isEmpty() ? bind : advertise;
    }

    /// The name of the cluster.
    public String clusterId() {
        return clusterId;
    }

    /// The settings for the membership, without tags.
    public MembershipConfig config() {
        return MembershipConfig.of(nodeName, new HostPort(bind, gossipPort).toString())
                .withAdvertisedAddress(host())
                .withClusterId(clusterId)
                .withJoin(join);
    }
}
