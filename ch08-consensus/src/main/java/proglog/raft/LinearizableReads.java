package proglog.raft;

import java.util.ArrayDeque;
import java.util.Queue;

/// Answers reads without writing to the log (thesis, section 6.4). Lives for one term of a leader.
/// Not thread-safe.
///
/// The leader notes its commitIndex, and makes sure that it was still the leader afterwards: a
/// majority has to answer a call that was sent later. All reads that wait share one round of calls.
final class LinearizableReads {

    private record Waiting(ReadIndex request, long readIndex, long call) {}

    private final ServerState state;
    private final Leader leader;
    private final long termStart; // the index of the blank entry with which the term began
    private final Queue<Waiting> waiting = new ArrayDeque<>();
    private boolean hasNew;

    LinearizableReads(ServerState state, Leader leader) {
        this.state = state;
        this.leader = leader;
        this.termStart = state.log().lastIndex();
    }

    /// Begins a read. Entries of earlier terms may be committed without this leader knowing it yet,
    /// so the read waits at least for the first entry of its own.
    void add(ReadIndex request) {
        long readIndex = Math.max(state.commitIndex(), termStart);
        waiting.add(new Waiting(request, readIndex, leader.calls().last()));
        hasNew = true;
    }

    void proceed() {
        if (hasNew) {
            leader.sendHeartbeats();
            hasNew = false;
        }
        while (!waiting.isEmpty() && leader.calls().isConfirmedAfter(waiting.element().call())) {
            Waiting read = waiting.remove();
            state.send(
                    read.request().from(),
                    new ReadIndex.Reply(
                            state.currentTerm(),
                            state.id(),
                            read.request().read(),
                            read.readIndex()));
        }
    }
}
