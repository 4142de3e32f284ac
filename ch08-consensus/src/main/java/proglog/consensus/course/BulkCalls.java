package proglog.consensus.course;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import proglog.raft.AppendEntries;
import proglog.raft.InstallSnapshot;
import proglog.raft.Message;

/// Decides which messages with entries, or with a chunk of a snapshot, leave this node.
/// Thread-safe.
///
/// Raft sends a large message again while the first may still be on its way, and the second would
/// only slow it down. So beside others, a message leaves only if it begins where the last one ends,
/// as those of a leader that pipelines do.
final class BulkCalls {

    /// How many may be on their way to one node, which bounds the memory for a slow one.
    static final int MOST = 16;

    /// What a message carries: indexes of entries, or byte offsets in a snapshot.
    private record Range(Class<?> kind, long begin, long end) {}

    private record UnderWay(int calls, Range last) {}

    private final Map<String, UnderWay> byNode = new HashMap<>();

    /// Returns what to run when the call has ended, or nothing if `message` is to be dropped.
    synchronized Optional<Runnable> admit(String node, Message message) {
        return switch (message) {
            case AppendEntries request when !request.entries().isEmpty() -> {
                long begin = request.prevLogIndex();
                yield admit(
                        node,
                        new Range(AppendEntries.class, begin, begin + request.entries().size()));
            }
            case InstallSnapshot chunk -> {
                long begin = chunk.offset();
                yield admit(
                        node,
                        new Range(InstallSnapshot.class, begin, begin + chunk.data().length()));
            }
            default -> Optional.of(() -> {});
        };
    }

    private Optional<Runnable> admit(String node, Range next) {
        UnderWay before = byNode.get(node);
        if (before != null
                && (before.calls() == MOST
                        || !before.last().kind().equals(next.kind())
                        || before.last().end() != next.begin())) {
            return Optional.empty();
        }
        byNode.put(node, new UnderWay(before == null ? 1 : before.calls() + 1, next));
        return Optional.of(() -> ended(node));
    }

    private synchronized void ended(String node) {
        byNode.computeIfPresent(
                node,
                (_, all) -> all.calls() == 1 ? null : new UnderWay(all.calls() - 1, all.last()));
    }
}
