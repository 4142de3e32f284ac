package proglog.raft.sim;

/// Thrown when something happened that must not: the server under test is wrong.
final class PropertyViolation extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final RaftProperty property;

    PropertyViolation(RaftProperty property, String message) {
        super(message, null, false, false);
        this.property = property;
    }

    RaftProperty property() {
        return property;
    }
}
