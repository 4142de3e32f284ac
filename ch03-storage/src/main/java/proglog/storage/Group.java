package proglog.storage;

import java.util.List;

/// Appends that are written and synced together. Thread-safe.
///
/// When the group is finished, the leader wakes the first threads and each of them wakes the next:
/// one thread that woke dozens would delay the next write.
final class Group {

    /// The group of an append that is still in the queue.
    static final Group NONE = new Group(List.of());

    private static final int WOKEN_BY_EACH = 3;

    private final List<Append> members;
    private volatile boolean finished; // written by the leader

    Group(List<Append> members) {
        this.members = List.copyOf(members);
    }

    /// Tells every member that it is being written.
    void take() {
        for (int number = 0; number < members.size(); number++) {
            members.get(number).join(this, number);
        }
    }

    List<Append> members() {
        return members;
    }

    /// Whether every append of the group is done. A thread that returned earlier would pass its
    /// wake-ups on too early, and they would be lost.
    boolean isFinished() {
        return finished;
    }

    /// Lets all members return.
    void finish() {
        finished = true;
        if (!members.isEmpty()) {
            members.getFirst().wake();
            wakeAfter(0);
        }
    }

    /// Wakes the members that the one with this number has to wake.
    void wakeAfter(int number) {
        int first = number * WOKEN_BY_EACH + 1;
        for (int i = first; i < Math.min(first + WOKEN_BY_EACH, members.size()); i++) {
            members.get(i).wake();
        }
    }
}
