package proglog.consensus.course;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import proglog.raft.RaftCore;
import proglog.raft.ReadIndex;

/// Linearizable reads that wait for the leader's answer, and then until this node has applied as
/// much as it says. Not thread-safe.
///
/// Reads that begin together share one question. It may get lost, or there may be no leader, so it
/// is asked again.
final class PendingReads {

    private static final long UNKNOWN = Long.MAX_VALUE;

    /// @param readIndex how much must be applied first
    private record Question(List<CompletableFuture<Void>> reads, long readIndex) {

        boolean isOver() {
            return reads.stream().allMatch(CompletableFuture::isDone);
        }
    }

    private final long againMillis;
    private final Map<Long, Question> questions = new TreeMap<>(); // by number
    private List<CompletableFuture<Void>> next = new ArrayList<>();
    // The response to an equal number from before a restart would let a read see a stale state.
    private long number = new SplittableRandom().nextLong();
    private long dueMillis; // when the questions without a response are asked again

    /// @param againMillis how long it waits for a response
    PendingReads(long againMillis) {
        this.againMillis = againMillis;
    }

    void add(CompletableFuture<Void> read) {
        next.add(read);
    }

    /// Asks the leader.
    void ask(RaftCore raft, long nowMillis) {
        if (nowMillis >= dueMillis) {
            dueMillis = nowMillis + againMillis;
            questions.values().removeIf(Question::isOver);
            questions.forEach((asked, question) -> {
                if (question.readIndex() == UNKNOWN) {
                    raft.read(asked);
                }
            });
        }
        if (!next.isEmpty()) {
            number++;
            questions.put(number, new Question(next, UNKNOWN));
            next = new ArrayList<>();
            raft.read(number);
        }
    }

    void answered(ReadIndex.Reply reply) {
        questions.computeIfPresent(
                reply.read(), (_, question) -> new Question(question.reads(), reply.readIndex()));
    }

    /// Ends the reads for which the entries that `applier` was given are enough, once it has
    /// applied them.
    void end(Applier<?> applier) {
        for (Iterator<Question> all = questions.values().iterator(); all.hasNext(); ) {
            Question question = all.next();
            if (question.readIndex() <= applier.given()) {
                all.remove();
                applier.then(() -> question.reads().forEach(read -> read.complete(null)));
            }
        }
    }
}
