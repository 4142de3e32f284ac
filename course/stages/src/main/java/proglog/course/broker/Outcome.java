package proglog.course.broker;

/// What has become of a transaction that its producer wanted to commit.
public enum Outcome {
    /// All of it takes effect.
    COMMITTED,
    /// None of it takes effect, and the producer can begin another.
    ABORTED,
    /// None of it takes effect, and the producer's name has a later producer.
    FENCED
}
