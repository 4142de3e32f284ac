package proglog.cli.remote;

import io.grpc.Channel;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Function;
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.OutcomeUnknownException;
import proglog.cli.terminal.LostPositionException;
import proglog.grpc.NotPermittedException;
import proglog.grpc.cli.LogPlace;
import proglog.grpc.cli.PastTime;
import proglog.grpc.cli.WaitNotice;
import proglog.loadbalance.ConsumerOffsets;
import proglog.loadbalance.FanOut;

/// Moves a consumer or a Kafka consumer group to another place, in one log or in all partitions of
/// a topic.
///
/// @param consumer the name of a consumer, or of a group after [GroupPositions#PREFIX]
/// @param owner of the position, if that is not this client; see [ConsumerOffsets#OWNER]
/// @param channels gives the channel on which the position in a log is saved
/// @param onChange runs after each position that is saved
record PositionReset(
        String consumer,
        Optional<String> owner,
        Function<ClusterConnection, Channel> channels,
        Runnable onChange) {

    /// For the help of `--reset`.
    static final String PLACES =
            "Where to continue: an offset, first, next (or end), or a time as in consume --since,"
                    + " such as 2h or 2026-11-20. With --topic, this applies to each partition.";

    private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

    /// The new `position` in `log`, which has the offsets `there`.
    record Move(SelectedLog log, long position, OffsetRange there) {}

    /// Moves the consumer in each of `logs`. Changes nothing unless all of them have `place`.
    List<Move> to(String place, List<SelectedLog> logs) {
        BiFunction<SelectedLog, OffsetRange, Long> finder = finder(place.strip());
        List<Move> moves =
                FanOut.CALLS.map(
                        logs,
                        log -> {
                            OffsetRange there = log.offsets();
                            return new Move(log, finder.apply(log, there), there);
                        });
        changeAll(
                "the reset",
                moves,
                move -> {
                    save(move.log(), move.position());
                    return onChange;
                });
        return moves;
    }

    /// Changes a position in each of `partitions`, and says in a failure how many are done. The
    /// first goes alone, so that a rejection which applies to all changes nothing.
    ///
    /// @param change runs on any thread, and returns what the command's thread does afterwards
    static <P> void changeAll(String what, List<P> partitions, Function<P, Runnable> change) {
        WaitNotice.waitFor(what);
        change.apply(partitions.getFirst()).run();
        AtomicInteger done = new AtomicInteger(1);
        try {
            FanOut.CALLS.forEach(
                    partitions.subList(1, partitions.size()),
                    change,
                    report -> {
                        report.run();
                        WaitNotice.waitFor(
                                "%s, which is done in %s of %s partitions"
                                        .formatted(
                                                what, done.incrementAndGet(), partitions.size()));
                    });
        } catch (RuntimeException failure) {
            throw new OutcomeUnknownException(
                    "only %s of the partitions are done; run the command again: %s"
                            .formatted(done, failure.getMessage()),
                    failure);
        }
    }

    private static BiFunction<SelectedLog, OffsetRange, Long> finder(String place) {
        if (LogPlace.isOffset(place)) {
            return (log, there) -> atOffset(place, log, there);
        }
        return switch (place) {
            case "first", "earliest" -> (_, there) -> there.first();
            case "next", "end", "latest" -> (_, there) -> there.next();
            default -> {
                Instant time = past(place, "--reset next");
                yield (log, there) ->
                        Math.clamp(
                                log.connection().log().offsetAt(time), there.first(), there.next());
            }
        };
    }

    private static long atOffset(String offset, SelectedLog log, OffsetRange there) {
        long position = LogPlace.find(offset, log.connection().log(), ZoneId.systemDefault());
        OffsetRange all =
                PartitionEnds.upTo(position, there, log.name(), log.connection().cluster());
        if (!LostPositionException.isInside(position, all)) {
            throw LostPositionException.wanted(log.name(), position, all);
        }
        return position;
    }

    /// The time that `place` means, unless it is in the future.
    ///
    /// @param forTheEnd the arguments that name the end of a log
    static Instant past(String place, String forTheEnd) {
        Instant time = PastTime.parse(place);
        if (time.isAfter(Instant.now().plus(CLOCK_SKEW))) {
            throw new IllegalArgumentException(
                    "'%s' is in the future; for the end of the log, use %s"
                            .formatted(place, forTheEnd));
        }
        return time;
    }

    private void save(SelectedLog log, long position) {
        if (log.name().isPresent() && consumer.startsWith(GroupPositions.PREFIX)) {
            String group = consumer.substring(GroupPositions.PREFIX.length());
            log.connection().cluster().logs().resetGroup(log.name().get(), group, position);
            return;
        }
        try {
            ConsumerOffsets offsets = new ConsumerOffsets(channels.apply(log.connection()));
            owner.ifPresentOrElse(
                    other -> offsets.reset(other, consumer, position),
                    () -> offsets.reset(consumer, position));
        } catch (NotPermittedException denied) {
            throw denied;
        } catch (LogUnavailableException lost) {
            throw new OutcomeUnknownException(
                    "the reset was not acknowledged; run the command again: " + lost.getMessage(),
                    lost);
        }
    }
}
