package proglog.cli;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.StandardOutput;
import proglog.VisibleText;
import proglog.grpc.WaitNotice;
import proglog.loadbalance.ConsumerOffsets;
import proglog.loadbalance.FanOut;

/// `proglog positions`: lists how far each consumer has read, and resets or deletes one.
@Command(
        name = "positions",
        description = {
            "Lists the consumers that have saved a position. The position is the offset at which a"
                + " consumer continues, and the lag is its distance to the end of the log. In a"
                + " compacted log, fewer records than that may remain. Stop a consumer before you"
                + " use --reset, or its next save overwrites the reset. Kafka consumer groups are"
                + " listed as group:<name>; see also ./proglog groups."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:listed, reset or deleted",
            "1:the cluster cannot be reached, or has no majority",
            "2:wrong usage, no such consumer",
            "3:the reset may or may not have happened",
            "4:not permitted",
            "5:the log does not have that offset"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./proglog positions --topic orders",
            "  ./proglog positions --topic orders billing --reset first",
            "  ./proglog positions --topic orders billing --reset 2h",
            "  ./proglog positions --log orders:2 billing --delete"
        })
final class PositionsCommand extends ClientCommand {

    /// The saved positions in one log, by consumer.
    private record Saved(SelectedLog log, Map<String, Long> positions, OffsetRange there) {}

    @Parameters(arity = "0..1", paramLabel = "<name>", description = "One consumer. Default: all.")
    private Optional<String> name = Optional.empty();

    @Option(names = "--reset", paramLabel = "<place>", description = PositionReset.PLACES)
    private Optional<String> place = Optional.empty();

    @Option(
            names = "--delete",
            description =
                    "Delete the consumer's position, so that the consumer starts at the"
                            + " first record.")
    private boolean deletes;

    private final LogOptions server;

    PositionsCommand(LogOptions server) {
        super(server);
        this.server = server;
    }

    @Override
    int run(ClusterConnection cluster) throws IOException {
        if (place.isPresent() && deletes) {
            throw new IllegalArgumentException("use either --reset or --delete");
        }
        if ((place.isPresent() || deletes) && name.isEmpty()) {
            throw new IllegalArgumentException(
                    "%s needs the name of a consumer".formatted(deletes ? "--delete" : "--reset"));
        }

        List<SelectedLog> logs = server.select(cluster);
        List<Saved> all = read(logs);
        Set<String> known = new TreeSet<>();
        all.forEach(saved -> known.addAll(saved.positions().keySet()));
        Optional<String> consumer = name.map(typed -> meant(typed, known));
        boolean isNew = consumer.isPresent() && !known.contains(consumer.get());
        if (place.isPresent()) {
            reset(consumer.orElseThrow(), place.get(), logs);
            if (isNew) {
                note("'%s' had no position before: it is a new consumer".formatted(consumer.get()));
            }
        } else if (isNew) {
            throw new IllegalArgumentException(
                    "no consumer '%s' has saved a position".formatted(consumer.get()));
        } else if (deletes) {
            delete(consumer.orElseThrow(), all, cluster);
        } else {
            print(consumer.map(Set::of).orElse(known), all);
            if (!server.hasPartitions() && name.isEmpty()) {
                WaitNotice.waitFor("the positions of the consumer groups");
                GroupPositions.of(cluster.cluster(), this::note).ifPresent(this::printAfter);
            }
            StandardOutput.requireWritten(out());
        }
        return ExitCode.OK;
    }

    private List<Saved> read(List<SelectedLog> logs) {
        Set<String> omissions = new ConcurrentSkipListSet<>();
        List<Saved> all =
                FanOut.CALLS.map(
                        logs,
                        log -> {
                            var _ = log.offsets(); // waits for a majority, and the next call
                            // does not
                            Map<String, Long> positions =
                                    new ConsumerOffsets(channel(log.connection()))
                                            .available(omissions::add);
                            // These offsets are later, so no position is ahead of them.
                            return new Saved(log, positions, log.offsets());
                        });
        omissions.forEach(this::note);
        return all;
    }

    // A name can be typed as the list prints it.
    private static String meant(String typed, Set<String> known) {
        return known.contains(typed)
                ? typed
                : known.stream()
                        .filter(saved -> VisibleText.line(saved).equals(typed))
                        .findFirst()
                        .orElse(typed);
    }

    private void reset(String consumer, String to, List<SelectedLog> logs) {
        List<Saved> after =
                new PositionReset(consumer, this::channel, this::changed)
                        .to(to, logs).stream()
                                .map(moved ->
                                        new Saved(
                                                moved.log(),
                                                Map.of(consumer, moved.position()),
                                                moved.there()))
                                .toList();
        print(Set.of(consumer), after);
    }

    private void delete(String consumer, List<Saved> all, ClusterConnection cluster) {
        List<Saved> found =
                all.stream().filter(saved -> saved.positions().containsKey(consumer)).toList();
        PositionReset.changeAll(
                "the deletion",
                found,
                saved -> {
                    cluster.cluster().logs().deletePosition(saved.log().name(), consumer);
                    return () -> noteDeleted(consumer, saved, all.indexOf(saved));
                });
    }

    private void noteDeleted(String consumer, Saved saved, int partition) {
        changed();
        String where = server.topic().isPresent() ? " in partition " + partition : "";
        note(
                "deleted the position of '%s'%s, which was %s"
                        .formatted(consumer, where, saved.positions().get(consumer)));
    }

    private void print(Set<String> consumers, List<Saved> all) {
        boolean isTopic = server.topic().isPresent();
        Lags lags = Lags.beside(all.getFirst().log());
        Table table =
                isTopic
                        ? new Table("consumer", "partition", "position", "lag")
                        : new Table("consumer", "position", "lag");
        for (String consumer : consumers) {
            for (int partition = 0; partition < all.size(); partition++) {
                Saved saved = all.get(partition);
                String position = Objects.toString(saved.positions().get(consumer), "-");
                String lag = lag(consumer, saved, lags);
                table.add(
                        isTopic
                                ? List.of(consumer, String.valueOf(partition), position, lag)
                                : List.of(consumer, position, lag));
            }
        }
        table.print(out());
        consumers.forEach(consumer -> all.forEach(saved -> warnIfLost(consumer, saved)));
    }

    // Without a position, a consumer starts at the first record, and a group where its members
    // choose.
    private static String lag(String consumer, Saved saved, Lags lags) {
        return consumer.startsWith(GroupPositions.PREFIX)
                        && !saved.positions().containsKey(consumer)
                ? "-"
                : String.valueOf(
                        lags.of(
                                saved.log().name(),
                                saved.positions().getOrDefault(consumer, 0L),
                                saved.there()));
    }

    private void warnIfLost(String consumer, Saved saved) {
        Long position = saved.positions().get(consumer);
        if (position != null && !LostPositionException.isInside(position, saved.there())) {
            var outside = new OffsetOutOfRangeException(position, saved.there());
            note(
                    String.valueOf(
                            LostPositionException.saved(saved.log().name(), consumer, outside)
                                    .getMessage()));
        }
    }

    private void printAfter(Table groups) {
        out().println();
        groups.print(out());
    }
}
