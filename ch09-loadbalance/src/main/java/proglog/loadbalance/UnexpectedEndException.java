package proglog.loadbalance;

/// An append was rejected, because the log does not end where the caller thought. Nothing was
/// appended: read the records up to [#end], and decide again.
public final class UnexpectedEndException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final long end;

    UnexpectedEndException(String log, long expected, long end) {
        super("the log '%s' ends at %s, not at %s".formatted(log, end, expected));
        this.end = end;
    }

    /// The offset that the next record got when the append was rejected.
    public long end() {
        return end;
    }
}
