package proglog.cli;

import java.util.Optional;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;

/// The log does not have the position of a consumer. The message says what to do about it.
final class LostPositionException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final OffsetOutOfRangeException reason;

    private LostPositionException(String message, OffsetOutOfRangeException reason) {
        super(message, reason);
        this.reason = reason;
    }

    /// The consumer `name` stands at the offset of `reason`, in the named `log` or the default one.
    static LostPositionException saved(
            Optional<String> log, String name, OffsetOutOfRangeException reason) {
        boolean isBehind = reason.offset() < reason.range().first();
        String found =
                isBehind
                        ? "retention or a trim has deleted the next %s offsets"
                                .formatted(reason.range().first() - reason.offset())
                        : "that is past the end of the log, " + reason.range();
        return new LostPositionException(
                "consumer %s is at position %s, and %s; to continue, run: ./proglog positions %s%s --reset %s"
                        .formatted(
                                quoted(name),
                                reason.offset(),
                                found,
                                log.map("--log %s "::formatted).orElse(""),
                                quoted(name),
                                isBehind ? "first" : "next"),
                reason);
    }

    /// A consumer without a name was to read the offset of `reason` in `partition`.
    static LostPositionException inPartition(int partition, OffsetOutOfRangeException reason) {
        return new LostPositionException(
                "%s in partition %s".formatted(reason.getMessage(), partition), reason);
    }

    /// A consumer was to be moved to `position`, in the named `log` or the default one.
    static LostPositionException wanted(Optional<String> log, long position, OffsetRange there) {
        var reason = new OffsetOutOfRangeException(position, there);
        return new LostPositionException(
                reason.getMessage()
                        + log.map(" in '%s'"::formatted).orElse("")
                        + ", so no position was changed; to give a time instead, write"
                        + " 2026-11-20, 2h or @1795163400",
                reason);
    }

    /// Whether a consumer can go on at `position`: with a record, or at the end of the log.
    static boolean isInside(long position, OffsetRange there) {
        return there.contains(position) || position == there.next();
    }

    OffsetOutOfRangeException reason() {
        return reason;
    }

    // For a shell: others choose the name, and an operator copies the command.
    private static String quoted(String name) {
        return "'" + name.replace("'", "'\\''") + "'";
    }
}
