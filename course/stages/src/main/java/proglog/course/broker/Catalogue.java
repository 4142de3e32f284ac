package proglog.course.broker;

/// The machine that knows which logs exist, and where. Not thread-safe.
public interface Catalogue extends Machine {

    /// The logs of the first layout, with all changes since. The host starts and moves replicas to
    /// match it.
    Layout layout();
}
