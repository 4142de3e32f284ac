package proglog.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import proglog.OffsetRange;
import proglog.grpc.ConsumeOptions;
import proglog.loadbalance.Consumer;
import proglog.loadbalance.Proglog;

/// `proglog consume`: prints records, and with --follow waits for more.
@Command(
        name = "consume",
        mixinStandardHelpOptions = true,
        description = {
            "Prints the records of a log, one a line. In a cluster it reads from the followers, and"
                    + " switches to another node when one fails."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:all requested records were printed",
            "1:the log cannot be reached, or cannot read now",
            "2:wrong usage",
            "4:not permitted",
            "5:the log does not have that offset",
            "6:the log is damaged there"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./proglog consume > everything.txt",
            "  ./proglog consume --from 100 --count 10 --output json",
            "  ./proglog consume --since 10m --follow",
            "  ./proglog consume --tail 10 -J | jq .text",
            "  ./proglog consume --format '%%o %%d %%s\\n'",
            "  ./proglog consume --name billing --follow"
        })
final class ClusterConsumeCommand extends ClientCommand {

    @Mixin private ConsumeOptions options = new ConsumeOptions();

    @Option(
            names = "--name",
            paramLabel = "<name>",
            description =
                    "Continue where the last consumer of this name stopped: the cluster stores the"
                            + " position. After a crash the last records may be printed again.")
    private Optional<String> name = Optional.empty();

    ClusterConsumeCommand(CommandContext context) {
        super(context);
    }

    @Override
    boolean existsForSingleServer() {
        return name.isEmpty();
    }

    @Override
    int run(Proglog cluster) throws IOException, InterruptedException {
        if (name.isPresent() && options.hasStart()) {
            throw new IllegalArgumentException(
                    "--name, --from, --since and --tail all set the start: use only one");
        }
        OffsetRange there = offsets(cluster.log());
        long first = options.first(cluster.log(), there);
        try (OutputStream out = context().terminal().out();
                Consumer consumer = open(cluster, first)) {
            options.print(consumer, consumer.position(), there, out, () -> save(consumer));
        }
        return ExitCode.OK;
    }

    private Consumer open(Proglog cluster, long first) {
        return name.map(cluster::consumer).orElseGet(() -> cluster.consumer(first));
    }

    private void save(Consumer consumer) {
        if (name.isPresent()) {
            consumer.save();
        }
    }
}
