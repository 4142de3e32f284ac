package proglog.course.broker;

/// The world outside one program. Only that program may use it.
public interface Network {

    /// A call waits this long for its reply.
    int CALL_TICKS = 10;

    /// A name that no other program has or will have, not even this one after a restart.
    String id();

    /// The layout with which the cluster was founded. It never changes.
    Layout firstLayout();

    /// Asks `node` to commit `request` to `log`, and waits for the reply.
    Reply call(String node, String log, Object request);

    /// Waits for one tick or more. A tick is 50 ms in a real cluster.
    void sleep(int ticks);

    /// The current tick.
    long now();
}
