package proglog.cli.remote;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.cli.terminal.LostPositionException;
import proglog.cli.terminal.Table;
import proglog.consensus.PositionKey;
import proglog.grpc.NotPermittedException;
import proglog.grpc.cli.WaitNotice;
import proglog.loadbalance.ConsumerOffsets;
import proglog.loadbalance.FanOut;
import proglog.loadbalance.Logs;
import proglog.loadbalance.PositionList;
import proglog.text.StandardOutput;
import proglog.text.VisibleText;
import proglog.topics.cluster.PartitionFigures;

/// `proglog positions`: lists how far each consumer has read, and resets or deletes one.
@Command(
        name = "positions",
        description = {
            "Lists the consumers that have saved a position. The position is the offset at which a"
                + " consumer continues, and the lag is its distance to the end of the log. In a"
                + " compacted log, fewer records than that may remain. Stop a consumer before you"
                + " use --reset, or its next save overwrites the reset. A position belongs to the"
                + " principal that has saved it, and only an operator may change another's. Kafka"
                + " consumer groups are listed as group:<name>; see also ./proglog groups."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:listed, reset or deleted",
            "1:the cluster cannot be reached, or has no majority",
            "2:wrong usage, no such consumer, or several of that name",
            "3:the reset may or may not have happened",
            "4:not permitted",
            "5:the log does not have that offset"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./proglog positions --topic orders",
            "  ./proglog positions --topic orders billing --reset first",
            "  ./proglog positions --topic orders billing --reset 2h",
            "  ./proglog positions --topic orders invoices --owner billing --reset next",
            "  ./proglog positions --log orders:2 billing --delete"
        })
public final class PositionsCommand extends ClientCommand {

    @Parameters(arity = "0..1", paramLabel = "<name>", description = "One consumer. Default: all.")
    private Optional<String> name = Optional.empty();

    @Option(
            names = "--owner",
            paramLabel = "<principal>",
            description =
                    "Only this principal's position; - is the position without an owner, which"
                        + " holds for each principal that has not saved that name since. Default"
                        + " for a change: your own if you have one, or else that of the name's only"
                        + " owner.")
    private Optional<String> owner = Optional.empty();

    @Option(names = "--reset", paramLabel = "<place>", description = PositionReset.PLACES)
    private Optional<String> place = Optional.empty();

    @Option(
            names = "--delete",
            description =
                    "Delete the consumer's position, so that the consumer starts at the"
                            + " first record.")
    private boolean deletes;

    private final LogOptions server;
    private boolean lacksGroups;

    public PositionsCommand(LogOptions server) {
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

        List<ListedPositions> all = read(server.select(cluster));
        SortedSet<PositionKey> known = new TreeSet<>();
        all.forEach(saved -> known.addAll(saved.offsets().keySet()));
        ConsumerChoice choice = new ConsumerChoice(known, all.getFirst().caller());
        Optional<String> consumer = name.map(choice::name);
        Optional<String> whose = owner.map(choice::owner);
        if (place.isPresent() || deletes) {
            change(consumer.orElseThrow(), whose, choice, all);
            return ExitCode.OK;
        }
        List<PositionKey> shown =
                consumer.map(choice::named).orElse(List.copyOf(known)).stream()
                        .filter(key -> whose.map(key.owner()::equals).orElse(true))
                        .toList();
        if (consumer.isPresent() && shown.isEmpty()) {
            throw unknown(consumer.get());
        }
        print(shown, all);
        if (!server.hasPartitions() && name.isEmpty() && owner.isEmpty()) {
            WaitNotice.waitFor("the positions of the consumer groups");
            GroupPositions.of(cluster.cluster(), this::noteOmission).ifPresent(this::printAfter);
        }
        StandardOutput.requireWritten(out());
        boolean wantsGroups =
                owner.isEmpty() && consumer.map(one -> isGroup(one, all.getFirst())).orElse(true);
        return lacksGroups && wantsGroups ? ExitCode.SOFTWARE : ExitCode.OK;
    }

    private void noteOmission(String reason) {
        lacksGroups = true;
        note(reason);
    }

    private IllegalArgumentException unknown(String consumer) {
        return new IllegalArgumentException(
                "no consumer '%s'%s has saved a position"
                        .formatted(consumer, owner.map(" of '%s'"::formatted).orElse("")));
    }

    private List<ListedPositions> read(List<SelectedLog> logs) {
        Set<String> omissions = new ConcurrentSkipListSet<>();
        List<ListedPositions> all =
                FanOut.CALLS.map(
                        logs,
                        log -> {
                            var _ = log.offsets(); // waits for a majority, and the next call
                            // does not
                            PositionList list =
                                    new ConsumerOffsets(channel(log.connection())).listAvailable();
                            omissions.add(list.omission());
                            // These offsets are later, so no position is ahead of them.
                            return ListedPositions.of(log, list, log.offsets());
                        });
        omissions.remove("");
        omissions.forEach(this::noteOmission);
        return all;
    }

    private void change(
            String consumer,
            Optional<String> whose,
            ConsumerChoice choice,
            List<ListedPositions> all) {
        String meant = whose.orElseGet(() -> choice.likelyOwner(consumer));
        boolean isGroup = isGroup(consumer, all.getFirst());
        if (isGroup && !meant.isEmpty()) {
            throw new IllegalArgumentException("a consumer group has no owner: leave --owner out");
        }
        try {
            change(consumer, isGroup ? choice.caller() : meant, all);
        } catch (NotPermittedException denied) {
            if (whose.isPresent()
                    || isGroup
                    || meant.equals(choice.caller())
                    || choice.isOfOthers(consumer)) {
                throw denied;
            }
            change(consumer, choice.caller(), all);
            note(
                    "this holds only for the consumers of '%s': only an operator may change it for others"
                            .formatted(VisibleText.line(choice.caller())));
        }
        if (choice.named(consumer).isEmpty()) {
            note("'%s' had no position before: it is a new consumer".formatted(consumer));
        }
    }

    private static boolean isGroup(String consumer, ListedPositions saved) {
        return saved.log().name().isPresent() && consumer.startsWith(GroupPositions.PREFIX);
    }

    private void change(String consumer, String whose, List<ListedPositions> all) {
        Optional<String> other =
                Optional.of(whose).filter(one -> !one.equals(all.getFirst().caller()));
        PositionKey key = new PositionKey(consumer, isGroup(consumer, all.getFirst()) ? "" : whose);
        if (deletes) {
            delete(consumer, key, other, all);
        } else {
            reset(new PositionReset(consumer, other, this::channel, this::changed), key, all);
        }
    }

    private void reset(PositionReset reset, PositionKey key, List<ListedPositions> all) {
        List<ListedPositions> after =
                reset
                        .to(place.orElseThrow(), all.stream().map(ListedPositions::log).toList())
                        .stream()
                        .map(moved ->
                                new ListedPositions(
                                        moved.log(),
                                        Map.of(key, moved.position()),
                                        Set.of(),
                                        all.getFirst().caller(),
                                        moved.there()))
                        .toList();
        print(List.of(key), after);
    }

    private void delete(
            String consumer, PositionKey key, Optional<String> other, List<ListedPositions> all) {
        PositionKey ownerless = new PositionKey(consumer, "");
        Function<ListedPositions, Optional<Long>> position =
                saved -> saved.of(key).or(() -> saved.of(ownerless));
        List<ListedPositions> found =
                all.stream().filter(saved -> position.apply(saved).isPresent()).toList();
        if (found.isEmpty()) {
            throw unknown(consumer);
        }
        // A consumer saves only where it has moved, and elsewhere still needs the ownerless
        // position.
        List<ListedPositions> replaced =
                found.stream().filter(saved -> saved.replaced().contains(key)).toList();
        PositionReset.changeAll(
                "the deletion",
                replaced.isEmpty() ? found : replaced,
                saved -> {
                    Logs logs = saved.log().connection().cluster().logs();
                    other.ifPresentOrElse(
                            whose -> logs.deletePosition(saved.log().name(), whose, consumer),
                            () -> logs.deletePosition(saved.log().name(), consumer));
                    return () ->
                            noteDeleted(
                                    key, position.apply(saved).orElseThrow(), all.indexOf(saved));
                });
        if (!replaced.isEmpty() && replaced.size() < found.size()) {
            note(
                    "kept it in the %s partitions where no principal has saved that name yet; the same command now deletes it there, too"
                            .formatted(found.size() - replaced.size()));
        }
    }

    private void noteDeleted(PositionKey key, long position, int partition) {
        changed();
        String whose = key.hasOwner() ? " of '%s'".formatted(VisibleText.line(key.owner())) : "";
        String where = server.topic().isPresent() ? " in partition " + partition : "";
        note(
                "deleted the position of '%s'%s%s, which was %s"
                        .formatted(key.name(), whose, where, position));
    }

    private void print(List<PositionKey> consumers, List<ListedPositions> all) {
        boolean isTopic = server.topic().isPresent();
        boolean hasOwners = consumers.stream().anyMatch(PositionKey::hasOwner);
        PartitionEnds ends = PartitionEnds.beside(all.getFirst().log());
        List<String> heading = new ArrayList<>(List.of("consumer", "position", "lag"));
        heading.addAll(1, isTopic ? List.of("partition") : List.of());
        heading.addAll(hasOwners ? List.of("owner") : List.of());
        Table table = new Table(heading.toArray(String[]::new));
        for (PositionKey consumer : consumers) {
            for (int partition = 0; partition < all.size(); partition++) {
                ListedPositions saved = all.get(partition);
                String position = saved.of(consumer).map(String::valueOf).orElse("-");
                List<String> row =
                        new ArrayList<>(
                                List.of(consumer.name(), position, lag(consumer, saved, ends)));
                row.addAll(1, isTopic ? List.of(String.valueOf(partition)) : List.of());
                row.addAll(hasOwners ? List.of(ConsumerChoice.shownOwner(consumer)) : List.of());
                table.add(row);
            }
        }
        table.print(out());
        consumers.forEach(consumer -> all.forEach(saved -> warnIfLost(consumer, saved, ends)));
        if (all.stream().anyMatch(one -> consumers.stream().anyMatch(one.replaced()::contains))) {
            note(
                    "a position without an owner stays after a principal has saved that name; once"
                            + " all its consumers have saved, delete it with --owner - --delete");
        }
    }

    private static String lag(PositionKey consumer, ListedPositions saved, PartitionEnds ends) {
        long position = saved.of(consumer).orElse(PartitionFigures.NO_POSITION);
        return String.valueOf(ends.lag(saved.log().name(), position, saved.there()));
    }

    private void warnIfLost(PositionKey consumer, ListedPositions saved, PartitionEnds ends) {
        OffsetRange there = ends.withMarkers(saved.log().name(), saved.there());
        Long position = saved.offsets().get(consumer);
        if (position != null
                && !saved.replaced().contains(consumer)
                && !LostPositionException.isInside(position, there)) {
            var outside = new OffsetOutOfRangeException(position, there);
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
