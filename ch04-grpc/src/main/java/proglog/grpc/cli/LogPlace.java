package proglog.grpc.cli;

import java.time.ZoneId;
import proglog.CommitLog;

/// A place in a log as people type it: an offset, `first`, `next` for the end, or a time as
/// [PastTime] reads it.
public final class LogPlace {

    private LogPlace() {}

    /// Whether `text` is an offset.
    public static boolean isOffset(String text) {
        return text.strip().matches("\\d{1,18}");
    }

    /// The offset of `text` in `log`; for a time, that of the first record since then. Times
    /// without a zone are those of `zone`. An `IllegalArgumentException` if it is no place.
    public static long find(String text, CommitLog log, ZoneId zone) {
        if (isOffset(text)) {
            return Long.parseLong(text.strip());
        }
        return switch (text.strip()) {
            case "first" -> log.offsets().first();
            case "next" -> log.offsets().next();
            default -> log.offsetAt(PastTime.parse(text, zone));
        };
    }
}
