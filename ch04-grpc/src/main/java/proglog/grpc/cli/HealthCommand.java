package proglog.grpc.cli;

import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import proglog.grpc.Failures;

/// `proglog health`: asks a server's `grpc.health.v1` service whether it takes calls.
@Command(
        name = "health",
        mixinStandardHelpOptions = true,
        description =
                "Checks whether a server accepts requests. For a cluster, one"
                        + " healthy server is enough.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:the server accepts requests",
            "1:the server is unhealthy or unreachable",
            "2:wrong usage"
        },
        footerHeading = "%nExamples:%n",
        footer = {"  ./proglog health", "  ./proglog health --addr 127.0.0.1:8410"})
public final class HealthCommand implements Callable<Integer> {

    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin private final LogConnection.Options server;

    @Option(
            names = "--service",
            paramLabel = "<name>",
            description = "One service, such as log.v1.Log. Default: the server as a whole.")
    private String service = "";

    /// The command for the server that `server` names.
    public HealthCommand(LogConnection.Options server) {
        this.server = server;
    }

    @Override
    public Integer call() throws IOException {
        try (LogConnection connection = server.connect()) {
            ServingStatus found =
                    HealthGrpc.newBlockingStub(connection.channel())
                            .withDeadlineAfter(5, TimeUnit.SECONDS)
                            .check(HealthCheckRequest.newBuilder().setService(service).build())
                            .getStatus();
            PrintWriter out = spec.commandLine().getOut();
            out.println(found);
            out.flush();
            return found == ServingStatus.SERVING ? ExitCode.OK : ExitCode.SOFTWARE;
        } catch (StatusRuntimeException failure) {
            throw Failures.of(failure);
        }
    }
}
