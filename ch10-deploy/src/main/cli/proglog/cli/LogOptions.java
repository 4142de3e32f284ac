package proglog.cli;

import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Option;
import proglog.grpc.LogConnection;

/// The options of a command that is about one log of a cluster. The values of a named log come and
/// go as envelopes. For one thread only.
class LogOptions extends ServerOptions {

    @Option(
            names = "--log",
            paramLabel = "<name>",
            description = "A named log. Default: the default log.")
    private Optional<String> log = Optional.empty();

    LogOptions(CommandContext context) {
        super(context);
    }

    Optional<String> log() {
        return log;
    }

    @Override
    public LogConnection connect() throws IOException {
        return log.isPresent() ? cluster() : super.connect();
    }

    @Override
    ClusterConnection cluster() throws IOException {
        ClusterConnection cluster = super.cluster();
        return log.map(cluster::named).orElse(cluster);
    }
}
