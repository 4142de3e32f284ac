package proglog.cli.remote;

import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import proglog.cli.terminal.CommandContext;
import proglog.cli.terminal.HoldText;
import proglog.cli.terminal.NodeFormats;
import proglog.cli.terminal.NodeNotes;
import proglog.cli.terminal.Table;
import proglog.grpc.Reasons;
import proglog.logs.v1.ListLogsRequest;
import proglog.logs.v1.ListLogsResponse;
import proglog.logs.v1.LogsGrpc;
import proglog.text.StandardOutput;
import proglog.topics.v1.DescribeHoldRequest;
import proglog.topics.v1.ExpiryGrpc;
import proglog.topics.v1.Hold;
import proglog.v1.GetServersRequest;
import proglog.v1.LogGrpc;
import proglog.v1.Server;

/// `proglog servers`: lists the servers of a cluster and its leader.
@Command(
        name = "servers",
        description =
                "Lists the servers of a cluster, as known to one of them. Standard error shows the"
                    + " cluster's format, which is the newest that all its nodes read, and the"
                    + " nodes that are draining, whose files or settings differ, or that cannot be"
                    + " reached as they advertise.",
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
            "  ./proglog servers --addr 127.0.0.1:8410 --certs local-cluster/certs"
        })
public final class ServersCommand extends ClientCommand {

    private static final long TIMEOUT_SECONDS = 10;
    private static final Duration FORMAT_TIMEOUT = Duration.ofSeconds(3);

    public ServersCommand(CommandContext context) {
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
        if (servers.stream().noneMatch(Server::getIsLeader)) {
            note(
                    "this may be stale: the server knows no leader, and an election needs a"
                            + " majority of the nodes");
        }
        printFormatAndNotes(channel(cluster));
        if (servers.stream().anyMatch(Server::getIsLeader)) {
            printHold(channel(cluster));
        }
        return ExitCode.OK;
    }

    private void printHold(Channel channel) {
        try {
            Hold hold =
                    ExpiryGrpc.newBlockingStub(channel)
                            .withDeadlineAfter(FORMAT_TIMEOUT)
                            .describeHold(DescribeHoldRequest.getDefaultInstance());
            HoldText.of(hold)
                    .ifPresent(text -> err().println(text + "; see ./proglog topic expiry --help"));
        } catch (StatusRuntimeException failure) {
            // A server without topics has no holds.
            if (failure.getStatus().getCode() != Status.Code.UNIMPLEMENTED) {
                note(
                        "cannot tell whether deletion by age is on hold: %s; see ./proglog topic expiry"
                                .formatted(Reasons.of(failure.getStatus())));
            }
        }
    }

    // Scripts take each line of standard output for a node.
    private void printFormatAndNotes(Channel channel) {
        var request = ListLogsRequest.newBuilder().setOnlyFormats(true).setAcceptsStale(true);
        try {
            ListLogsResponse response =
                    LogsGrpc.newBlockingStub(channel)
                            .withDeadlineAfter(FORMAT_TIMEOUT)
                            .listLogs(request.build());
            err().println(new NodeFormats(response.getFormatsMap()).line());
            new NodeNotes(response.getNotesList()).print(err());
        } catch (StatusRuntimeException failure) {
            // A server without topics has no format.
            if (failure.getStatus().getCode() != Status.Code.UNIMPLEMENTED) {
                note(
                        "cannot tell the format, or which nodes differ or are draining: %s; ask another node with --addr"
                                .formatted(Reasons.of(failure.getStatus())));
            }
        }
    }

    public static List<Server> servers(Channel channel) {
        return LogGrpc.newBlockingStub(channel)
                .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .getServers(GetServersRequest.getDefaultInstance())
                .getServersList();
    }
}
