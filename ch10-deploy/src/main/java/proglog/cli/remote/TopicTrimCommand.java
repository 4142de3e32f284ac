package proglog.cli.remote;

import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.function.ToLongBiFunction;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import proglog.LogUnavailableException;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.OutcomeUnknownException;
import proglog.cli.terminal.CommandContext;
import proglog.cli.terminal.Table;
import proglog.grpc.cli.LogPlace;
import proglog.grpc.cli.WaitNotice;
import proglog.loadbalance.FanOut;
import proglog.loadbalance.Logs;
import proglog.loadbalance.NamedLog;
import proglog.loadbalance.Proglog;
import proglog.text.ShellCommand;

/// `proglog topic trim`: what Kafka's DeleteRecords does, in all partitions.
@Command(
        name = "trim",
        aliases = "trim-prefix",
        description =
                "Permanently deletes the oldest records of topics. The other records keep their"
                        + " offsets. Without --yes, it shows what it would delete.",
        footer = {
            "  ./proglog topic trim clicks --offset end --yes",
            "  ./proglog topic trim clicks --offset @2026-11-20 --yes",
            "  ./proglog topic trim clicks --offset 1000 --partitions 0,2 --yes"
        })
final class TopicTrimCommand extends TopicChangeCommand {

    private static final Set<String> END = Set.of("end", "next", "latest", "-1");

    /// A partition that has the offsets `there`, and is to begin at `first`.
    private record Trim(String topic, int partition, String log, OffsetRange there, long first) {

        boolean deletes() {
            return first > there.first();
        }
    }

    @Mixin private TopicNames.Existing names = new TopicNames.Existing();

    @Option(
            names = {"-o", "--offset", "--before"},
            required = true,
            paramLabel = "<place>",
            description =
                    "Delete the records before this place in each partition: an offset, end, or"
                            + " the time of an append, such as @2h, @2026-11-20 or @1795132800.")
    private String place = "";

    @Option(
            names = {"-p", "--partitions", "--partition"},
            split = ",",
            paramLabel = "<i>",
            description = "The partitions to trim. Default: all.")
    private Set<Integer> chosen = new TreeSet<>();

    @Option(
            names = {"-y", "--yes", "--no-confirm"},
            description = "Delete the records.")
    private boolean isConfirmed;

    TopicTrimCommand(CommandContext context) {
        super(context);
    }

    @Override
    List<Step> plan(Proglog cluster) throws IOException {
        ToLongBiFunction<String, OffsetRange> finder = finder(cluster, place.strip());
        Logs logs = cluster.logs();
        List<Supplier<Trim>> lookUps = new ArrayList<>();
        select(names, logs)
                .forEach((topic, all) -> {
                    for (int partition : partitions(topic, all.size())) {
                        String log = all.get(partition).getName();
                        lookUps.add(() -> {
                            OffsetRange there = offsets(logs, log, name(topic, partition));
                            long first = Math.max(there.first(), finder.applyAsLong(log, there));
                            return new Trim(topic, partition, log, there, first);
                        });
                    }
                });
        WaitNotice.waitFor("the offsets of the partitions");
        List<Trim> trims = FanOut.CALLS.map(lookUps, Supplier::get);
        Table table = new Table("topic", "partition", "offsets", "deletes");
        trims.forEach(trim -> table.add(checkedRow(trim)));
        if (trims.stream().anyMatch(Trim::deletes) && !isConfirmed) {
            table.print(out());
            throw new IOException("to delete these records permanently, add --yes");
        }
        return trims.stream()
                .map(one -> new Step(one.log(), () -> trim(logs, one), Optional.of(FanOut.CALLS)))
                .toList();
    }

    private static String name(String topic, int partition) {
        return "partition %s of %s".formatted(partition, topic);
    }

    private List<String> checkedRow(Trim trim) {
        OffsetRange there = trim.there();
        if (trim.first() > there.next()) {
            note(
                    "nothing is deleted, because %s is too short"
                            .formatted(name(trim.topic(), trim.partition())));
            throw new OffsetOutOfRangeException(trim.first(), there);
        }
        return List.of(
                trim.topic(),
                String.valueOf(trim.partition()),
                there.toString(),
                trim.deletes() ? new OffsetRange(there.first(), trim.first()).toString() : "-");
    }

    // A trim without effect fails as the real one would, and the leader responds to it.
    private static OffsetRange offsets(Logs logs, String log, String name) {
        try {
            return logs.trim(log, 0);
        } catch (IllegalArgumentException rejected) {
            throw new IllegalArgumentException(name + ": " + rejected.getMessage(), rejected);
        } catch (OutcomeUnknownException silent) { // which would say that records may be gone
            throw new LogUnavailableException(name + ": " + silent.getMessage(), silent);
        }
    }

    // The result finds the first offset that stays, in a log that has certain offsets.
    private static ToLongBiFunction<String, OffsetRange> finder(Proglog cluster, String place) {
        if (END.contains(place)) {
            return (_, there) -> there.next();
        }
        if (LogPlace.isOffset(place)) {
            long offset = LogPlace.find(place, cluster.log(), ZoneId.systemDefault());
            return (_, _) -> offset;
        }
        Instant time = PositionReset.past(place.replaceFirst("^@-?", ""), "--offset end");
        return (log, there) -> {
            NamedLog partition = cluster.log(log).readUncommitted();
            var _ = partition.offsets(); // so that no follower responds that lacks some of them
            return Math.min(there.next(), partition.envelopes().log().offsetAt(time));
        };
    }

    private List<Integer> partitions(String topic, int count) {
        for (int partition : chosen) {
            if (partition < 0 || partition >= count) {
                throw new IllegalArgumentException(
                        "'%s' has no partition %s; its last partition is %s"
                                .formatted(topic, partition, count - 1));
            }
        }
        return chosen.isEmpty() ? IntStream.range(0, count).boxed().toList() : List.copyOf(chosen);
    }

    private Runnable trim(Logs logs, Trim trim) {
        String name = name(trim.topic(), trim.partition());
        OffsetRange left =
                change(
                        "the trim of " + name,
                        ShellCommand.of("./proglog topic describe").argument(trim.topic()),
                        () -> logs.trim(trim.log(), trim.first()));
        return () -> {
            if (trim.deletes()) {
                changed();
            }
            out().println("%s has the offsets %s".formatted(name, left));
        };
    }
}
