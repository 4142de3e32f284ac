package proglog.cli.remote;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;
import proglog.cli.node.ClusterDirectory;
import proglog.cli.node.LocalNode;
import proglog.cli.node.NodeSearch;
import proglog.cli.terminal.CommandContext;
import proglog.grpc.cli.ChannelOptions;
import proglog.grpc.cli.LogConnection;

/// The options of a command that name the server and the client certificate. Not thread-safe.
public class ServerOptions implements LogConnection.Options {

    @Option(
            names = "--addr",
            paramLabel = "<target>",
            description = {
                "proglog:///host:port[,host:port...] names a cluster by one or more"
                        + " of its nodes. host:port names a single server of any chapter,"
                        + " which is called without retries. Default: PROGLOG_ADDR, or the"
                        + " local cluster if it is running, or the port PROGLOG_PORT on this"
                        + " machine, or 127.0.0.1:8400."
            })
    private Optional<String> address = Optional.empty();

    @Option(
            names = "--certs",
            paramLabel = "<dir>",
            description =
                    "The directory of the TLS certificates. Default: PROGLOG_CERTS, or"
                            + " the local cluster's certificates when calling its nodes, or no"
                            + " TLS.")
    private Optional<Path> certificates = Optional.empty();

    @Option(
            names = "--as",
            paramLabel = "<name>",
            description = "Name of the client certificate, <name>.pem. Default: root.")
    private Optional<String> name = Optional.empty();

    @Option(
            names = "--header",
            paramLabel = "<name: value>",
            description =
                    "Metadata for each call, such as a traceparent; single servers only;"
                            + " repeatable.")
    private List<String> headers = List.of();

    private final CommandContext context;

    public ServerOptions(CommandContext context) {
        this.context = context;
    }

    @Override
    public LogConnection connect() throws IOException {
        Target target = target();
        return target.isCluster()
                ? target.connect()
                : ChannelOptions.connect(target.address(), target.credentials(), headers);
    }

    /// Connects with chapter 9's client, also to a single server. The caller closes the connection.
    public ClusterConnection cluster() throws IOException {
        return target().connect();
    }

    /// The server or cluster to call.
    Target target() throws IOException {
        Optional<String> said = address.or(() -> context.variable("PROGLOG_ADDR"));
        Optional<Path> certs =
                certificates.or(() -> context.variable("PROGLOG_CERTS").map(Path::of));
        List<LocalNode> local = running();
        String target = said.orElseGet(() -> defaultTarget(local));
        boolean isOurs =
                (said.isEmpty() && !local.isEmpty())
                        || local.stream().anyMatch(node -> target.equals(node.address()));
        if (target.startsWith(Target.CLUSTER_SCHEME) && !headers.isEmpty()) {
            throw new IllegalArgumentException("--header is for one server, not for " + target);
        }
        return new Target(
                target,
                isOurs
                        ? certs.or(() ->
                                Optional.of(
                                        new ClusterDirectory(context.clusterDirectory())
                                                .certificates()))
                        : certs,
                name);
    }

    /// Names the [#target] for the user, and says what has chosen it.
    public String description() throws IOException {
        String at = "the cluster at " + target().address();
        if (address.isPresent()) {
            return at;
        }
        if (context.variable("PROGLOG_ADDR").isPresent()) {
            return at + ", which PROGLOG_ADDR names";
        }
        return running().isEmpty() ? at : "the local cluster in " + context.clusterDirectory();
    }

    /// Whether an option or a variable names the server.
    public boolean namesAddress() {
        return address.or(() -> context.variable("PROGLOG_ADDR")).isPresent();
    }

    /// Whether the target is the running local cluster, or some of its nodes.
    public boolean isLocal() throws IOException {
        List<String> local = running().stream().map(LocalNode::address).toList();
        return local.containsAll(
                List.of(target().address().replace(Target.CLUSTER_SCHEME, "").split(",", -1)));
    }

    /// `channel` with the headers that each call is to have.
    public Channel withHeaders(Channel channel) {
        return ClientInterceptors.intercept(channel, ChannelOptions.attaching(headers));
    }

    // If one node is running there is a cluster, even if it has no leader now.
    private List<LocalNode> running() throws IOException {
        List<LocalNode> all = new ClusterDirectory(context.clusterDirectory()).nodes();
        return NodeSearch.anyRuns(all) ? all : List.of();
    }

    private String defaultTarget(List<LocalNode> local) {
        return local.isEmpty()
                ? LocalNode.HOST + ":" + context.defaultPort()
                : Target.CLUSTER_SCHEME
                        + local.stream().map(LocalNode::address).collect(Collectors.joining(","));
    }
}
