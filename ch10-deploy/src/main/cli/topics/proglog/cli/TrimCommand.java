package proglog.cli;

import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import proglog.OffsetRange;
import proglog.ShellCommand;
import proglog.StandardOutput;
import proglog.loadbalance.Logs;
import proglog.logs.v1.ListLogsResponse;

/// `proglog log trim`: what Kafka's DeleteRecords does.
@Command(name = "trim", hidden = true, description = "./proglog topic trim replaces this command.")
final class TrimCommand extends ClientCommand {

    @Parameters(paramLabel = "<name>", description = "The name of the log.")
    private String name = "";

    @Option(
            names = "--before",
            paramLabel = "<offset>",
            description = "Delete the records below this offset.")
    private Optional<Long> before = Optional.empty();

    @Option(names = "--all", description = "Delete all records that the log has now.")
    private boolean isAll;

    TrimCommand(CommandContext context) {
        super(context);
    }

    @Override
    int run(ClusterConnection cluster) throws IOException {
        if (isAll == before.isPresent()) {
            throw new IllegalArgumentException(
                    "say which records to delete: either --before <offset> or --all");
        }
        cluster.watch(name);
        Logs logs = cluster.cluster().logs();
        ListLogsResponse existing = Partitions.list(logs);
        Optional<Partitions> partitions = Partitions.of(existing, name);
        partitions.ifPresent(all -> note(all.notice("use ./proglog topic trim")));
        if (partitions.isEmpty() && existing.getIsStale()) {
            note(
                    "no majority of the nodes has confirmed that '%s' is the only partition of its topic"
                            .formatted(name));
        }
        // The leader's response to a trim without effect has the end of the log.
        OffsetRange left =
                change(
                        "the trim of '%s'".formatted(name),
                        ShellCommand.of("./proglog log describe").argument(name),
                        () -> logs.trim(name, before.orElseGet(() -> logs.trim(name, 0).next())));
        changed();
        out().println("%s has the offsets %s".formatted(name, left));
        StandardOutput.requireWritten(out());
        return ExitCode.OK;
    }
}
