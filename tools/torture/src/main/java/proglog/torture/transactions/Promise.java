package proglog.torture.transactions;

/// What transactions promise.
enum Promise {
    NO_ABORTED_READ("read_committed returns no record of an aborted or open transaction"),
    FENCING("a fenced producer commits nothing"),
    ATOMICITY("no transaction is torn"),
    DURABILITY("no committed write is lost"),
    SENT_ONCE("a partition has each write at most once, and no other record"),
    SAME_RECORDS("every reader gets all committed records in order"),
    NO_LOST_RESULT("every committed input has a result"),
    NO_DUPLICATE_RESULT("no input has two results"),
    READERS("each partition has one reader in a group, and each member gets its share"),
    NO_HANGING("the last stable offset moves on"),
    PROGRESS("transactions go on after the faults");

    private final String words;

    Promise(String words) {
        this.words = words;
    }

    /// A violation of a promise. Immutable.
    record Broken(Promise promise, String evidence) {}

    Broken broken(String evidence) {
        return new Broken(this, evidence);
    }

    String words() {
        return words;
    }
}
