package proglog.course.broker;

/// What a consumer's crash may do to a record.
public enum Delivery {
    /// The record may be handled again.
    AT_LEAST_ONCE,
    /// The record may never be handled.
    AT_MOST_ONCE
}
