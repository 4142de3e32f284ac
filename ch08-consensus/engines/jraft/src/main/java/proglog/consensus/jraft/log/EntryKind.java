package proglog.consensus.jraft.log;

/// The kind of an entry in Raft's log. The disk has its code.
public enum EntryKind {
    /// The first entry of a new leader's term.
    NO_OP(1),
    /// A command.
    DATA(2),
    /// The voters from this entry on.
    CONFIGURATION(3);

    private final int code;

    EntryKind(int code) {
        this.code = code;
    }

    int code() {
        return code;
    }

    /// The kind with this code.
    static EntryKind of(int code) {
        return switch (code) {
            case 1 -> NO_OP;
            case 2 -> DATA;
            case 3 -> CONFIGURATION;
            default ->
                    throw new IllegalArgumentException(
                            "kind of entry " + code + " is not one of 1 to 3");
        };
    }
}
