package proglog.cli;

import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import proglog.OffsetRange;
import proglog.grpc.LogPlace;
import proglog.loadbalance.ConsumerOffsets;

/// `proglog positions`: lists how far each consumer has read, and resets one.
@Command(
        name = "positions",
        mixinStandardHelpOptions = true,
        description = {
            "Lists the consumers that have saved a position, the offset of the record that each"
                    + " reads next, and how many records it lags behind. With --reset a consumer"
                    + " continues elsewhere: stop it first, or its next save counts."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:listed, or reset",
            "1:the cluster cannot be reached, or has no majority",
            "2:wrong usage, no such consumer",
            "4:not permitted"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./proglog positions",
            "  ./proglog positions billing --reset first",
            "  ./proglog positions billing --reset 2h"
        })
final class PositionsCommand extends ClientCommand {

    @Parameters(arity = "0..1", paramLabel = "<name>", description = "One consumer. Default: all.")
    private Optional<String> name = Optional.empty();

    @Option(
            names = "--reset",
            paramLabel = "<place>",
            description = {
                "Where it continues: at an offset, at the first record, at the next one to be"
                        + " appended, or at a time as in consume --since: <offset>, first, next,"
                        + " 2h, 2026-11-20."
            })
    private Optional<String> place = Optional.empty();

    PositionsCommand(CommandContext context) {
        super(context);
    }

    @Override
    int run(ClusterConnection cluster) {
        OffsetRange there = cluster.offsets();
        ConsumerOffsets committed = new ConsumerOffsets(channel(cluster));
        if (place.isPresent()) {
            String consumer =
                    name.orElseThrow(() ->
                            new IllegalArgumentException("--reset needs the name of a consumer"));
            committed.reset(
                    consumer, LogPlace.find(place.get(), cluster.log(), ZoneId.systemDefault()));
        }
        Map<String, Long> all = committed.all();
        if (name.isPresent() && !all.containsKey(name.get())) {
            throw new IllegalArgumentException(
                    "no consumer '%s' has saved a position".formatted(name.get()));
        }
        Table table = new Table("consumer", "position", "lag");
        all.forEach((consumer, position) -> {
            if (name.isEmpty() || name.get().equals(consumer)) {
                long lag = there.next() - position;
                table.add(List.of(consumer, String.valueOf(position), String.valueOf(lag)));
            }
        });
        table.print(out());
        return ExitCode.OK;
    }
}
