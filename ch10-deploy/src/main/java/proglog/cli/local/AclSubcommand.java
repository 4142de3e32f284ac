package proglog.cli.local;

import java.io.IOException;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import proglog.cli.remote.ServerOptions;
import proglog.cli.terminal.CommandContext;
import proglog.grpc.cli.WaitNotice;
import proglog.text.StandardOutput;
import proglog.text.VisibleText;

/// Base class of the commands for the rules of a cluster.
abstract class AclSubcommand extends LocalCommand {

    static final String PRINCIPAL =
            "The name of a user or a certificate, also as User:<name> or as a distinguished name."
                    + " User:* is every client.";
    static final String ACTION =
            "produce, consume, manage or inspect; or one of Kafka's operations, such as"
                    + " describe-configs or all.";

    @Mixin private final ServerOptions server;
    private int exitCode = ExitCode.OK;

    AclSubcommand(CommandContext context) {
        super(context);
        server = new ServerOptions(context);
    }

    abstract void run(ClusterAccess cluster) throws IOException;

    @Override
    public Integer call() throws IOException {
        try (ClusterAccess cluster = ClusterAccess.connect(server, directory(), err())) {
            run(cluster);
        }
        StandardOutput.requireWritten(out());
        return exitCode;
    }

    void exitWith(int code) {
        exitCode = code;
    }

    void say(String line) {
        WaitNotice.end();
        out().println(VisibleText.line(line));
        out().flush();
    }
}
