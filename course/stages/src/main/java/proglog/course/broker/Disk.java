package proglog.course.broker;

import proglog.raft.Output;
import proglog.raft.PersistentState;

/// Where one replica keeps its term, its vote and its Raft log. Not thread-safe.
interface Disk {

    PersistentState read();

    /// Stores what `output` asks for. A later event runs `stored`, in the order of the writes.
    void write(Output output, Runnable stored);
}
