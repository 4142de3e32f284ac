package proglog.kafkasuites.standin;

/// A test has asked for a part of Kafka's broker that a node does not have. It is an `Error`, so
/// that a test which retries after exceptions ends at once.
public final class NeedsInternals extends Error {

    public NeedsInternals(String what) {
        super(what);
    }
}
