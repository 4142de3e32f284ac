package proglog.discovery;

/// The response to a node that has sent its [Hello].
sealed interface Verdict {

    /// The connection is used.
    record Welcome() implements Verdict {}

    /// The address led this node to itself.
    record Itself() implements Verdict {}

    /// The connection is closed, for a reason.
    record Refused(String reason) implements Verdict {}
}
