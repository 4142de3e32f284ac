package proglog.course.broker;

/// Runs one transaction after the other. For one program only.
public interface Producer {

    /// Stores a record as a part of the transaction, and begins one if none is open.
    void send(String topic, String key, String value);

    /// Adds a position to the transaction, and begins one if none is open.
    default void advance(Assignment assignment, String partition, long offset) {
        throw new UnsupportedOperationException("stage exactly-once");
    }

    /// Ends the transaction, and returns when it is decided.
    Outcome commit();

    /// Ends the transaction, and returns when it is aborted.
    void abort();
}
