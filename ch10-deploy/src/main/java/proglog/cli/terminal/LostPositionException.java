package proglog.cli.terminal;

import java.util.Optional;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.consensus.PositionKey;
import proglog.text.ShellCommand;

/// The log does not have the position of a consumer. The message says what to do about it.
public final class LostPositionException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final OffsetOutOfRangeException reason;

    private LostPositionException(String message, OffsetOutOfRangeException reason) {
        super(message, reason);
        this.reason = reason;
    }

    /// The consumer `name` stands at the offset of `reason`, in the named `log` or the default one.
    public static LostPositionException saved(
            Optional<String> log, String name, OffsetOutOfRangeException reason) {
        return saved(log, new PositionKey(name, ""), reason);
    }

    /// The same for a consumer whose owner may be known.
    public static LostPositionException saved(
            Optional<String> log, PositionKey consumer, OffsetOutOfRangeException reason) {
        String name = consumer.name();
        boolean isBehind = reason.offset() < reason.range().first();
        String found =
                isBehind
                        ? "retention or a trim has deleted the next %s offsets"
                                .formatted(reason.range().first() - reason.offset())
                        : "that is past the end of the log, " + reason.range();
        ShellCommand named = ShellCommand.of("./proglog positions").argument(name);
        ShellCommand positions =
                consumer.hasOwner() ? named.option("--owner", consumer.owner()) : named;
        String hint =
                log.map(one -> positions.option("--log", one))
                        .orElse(positions)
                        .option("--reset", isBehind ? "first" : "next")
                        .hint("; to continue, run: ");
        return new LostPositionException(
                "consumer '%s' is at position %s, and %s%s"
                        .formatted(name, reason.offset(), found, hint),
                reason);
    }

    /// A consumer without a name was to read the offset of `reason` in `partition`.
    public static LostPositionException inPartition(
            int partition, OffsetOutOfRangeException reason) {
        return new LostPositionException(
                "%s in partition %s".formatted(reason.getMessage(), partition), reason);
    }

    /// A consumer was to be moved to `position`, in the named `log` or the default one.
    public static LostPositionException wanted(
            Optional<String> log, long position, OffsetRange there) {
        var reason = new OffsetOutOfRangeException(position, there);
        return new LostPositionException(
                reason.getMessage()
                        + log.map(" in '%s'"::formatted).orElse("")
                        + ", so no position was changed; to give a time instead, write"
                        + " 2026-11-20, 2h or @1795163400",
                reason);
    }

    /// Whether a consumer can go on at `position`: with a record, or at the end of the log.
    public static boolean isInside(long position, OffsetRange there) {
        return there.contains(position) || position == there.next();
    }

    OffsetOutOfRangeException reason() {
        return reason;
    }
}
