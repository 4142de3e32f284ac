package proglog.consensus.course;

import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import proglog.Bytes;
import proglog.consensus.NotLeaderException;
import proglog.raft.RaftCore;
import proglog.raft.RaftRole;

/// Commands that were proposed on this node, and whose results their callers wait for. Raft's
/// thread proposes them, another thread applies them.
///
/// They enter Raft's log in the order of the calls: while Raft takes none, because it hands over
/// leadership, they wait here.
final class PendingCommands<R> {

    private record Pending<R>(long term, Bytes command, CompletableFuture<R> result) {}

    private final String self;
    private final Queue<Pending<R>> waiting = new ArrayDeque<>(); // by Raft's thread
    private final Map<Long, CompletableFuture<R>> results = new ConcurrentHashMap<>(); // by index

    /// @param self the name of this node
    PendingCommands(String self) {
        this.self = self;
    }

    void add(long term, Bytes command, CompletableFuture<R> result) {
        waiting.add(new Pending<>(term, command, result));
    }

    /// Proposes what Raft takes now.
    void propose(RaftCore raft) {
        while (!waiting.isEmpty()) {
            Pending<R> next = waiting.element();
            boolean leads = raft.role() == RaftRole.LEADER && raft.currentTerm() == next.term();
            OptionalLong index = leads ? raft.propose(next.command()) : OptionalLong.empty();
            if (leads && index.isEmpty()) {
                return;
            }
            waiting.remove();
            if (leads) {
                results.put(index.getAsLong(), next.result());
            } else {
                next.result().completeExceptionally(new NotLeaderException(self, Optional.empty()));
            }
        }
    }

    /// The command at `index` was applied with this `result`.
    void applied(long index, R result) {
        CompletableFuture<R> waits = results.remove(index);
        if (waits != null) {
            waits.complete(result);
        }
    }

    /// Forgets what is in the log: another leader may replace it.
    void leadershipLost() {
        results.clear();
    }
}
