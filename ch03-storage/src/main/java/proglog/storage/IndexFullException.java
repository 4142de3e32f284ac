package proglog.storage;

/// An entry was added to a full index. This is a bug: a segment makes sure that there is room
/// before it writes.
final class IndexFullException extends IllegalStateException {

    private static final long serialVersionUID = 1;

    IndexFullException(int entries) {
        super("the index is full with %s entries".formatted(entries));
    }
}
