package proglog.http;

import proglog.CommitLogException;
import proglog.CorruptLogException;
import proglog.LogUnavailableException;
import proglog.OffsetOutOfRangeException;
import proglog.OutcomeUnknownException;

/// The HTTP status codes for the failures of a log.
final class StatusCodes {

    private StatusCodes() {}

    static int of(CommitLogException failure) {
        return switch (failure) {
            case OffsetOutOfRangeException _ -> 404;
            case LogUnavailableException _ -> 503;
            case OutcomeUnknownException _ -> 504;
            case CorruptLogException _ -> 500;
        };
    }
}
