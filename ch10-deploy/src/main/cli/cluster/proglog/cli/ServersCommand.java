package proglog.cli;

import io.grpc.Channel;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import proglog.StandardOutput;
import proglog.v1.GetServersRequest;
import proglog.v1.LogGrpc;
import proglog.v1.Server;

/// `proglog servers`: lists the servers of a cluster and its leader.
@Command(
        name = "servers",
        mixinStandardHelpOptions = true,
        description = "Lists the servers of a cluster, as known to one of them.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:listed",
            "1:no server can be reached, or the server belongs to no cluster",
            "2:wrong usage",
            "4:not permitted"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./proglog servers",
            "  ./proglog servers --addr 127.0.0.1:8410 --certs target/cluster/certs"
        })
final class ServersCommand extends ClientCommand {

    private static final long TIMEOUT_SECONDS = 10;

    ServersCommand(CommandContext context) {
        super(context);
    }

    @Override
    int run(ClusterConnection cluster) throws IOException {
        List<Server> servers = servers(channel(cluster));
        if (servers.isEmpty()) {
            throw new IOException("the server knows no server of a cluster; try again later");
        }
        Table table = new Table("id", "address", "leads");
        for (Server server : servers) {
            table.add(
                    List.of(
                            server.getId(),
                            server.getRpcAddr(),
                            server.getIsLeader() ? "yes" : "no"));
        }
        table.print(out());
        StandardOutput.requireWritten(out());
        return ExitCode.OK;
    }

    static List<Server> servers(Channel channel) {
        return LogGrpc.newBlockingStub(channel)
                .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .getServers(GetServersRequest.getDefaultInstance())
                .getServersList();
    }
}
