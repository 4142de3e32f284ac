package proglog.raft.sim;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import proglog.raft.LogEntry;
import proglog.raft.RaftCore;
import proglog.raft.ReadIndex;

/// The clients that wait for a response from one server. Not thread-safe.
final class WaitingClients {

    private record Append(long term, int value) {}

    /// What the response to a read must reach.
    private record NewRead(long floor, long committedIndex) {}

    private record Read(long floor, long readIndex) {}

    private final ClientHistory history;
    private final Map<Long, Append> appends = new HashMap<>(); // by index
    private final Map<Long, NewRead> newReads = new HashMap<>(); // by number
    private final List<Read> reads = new ArrayList<>(); // whose readIndex is known
    private final List<String> answers = new ArrayList<>();
    private long lastRead;

    WaitingClients(ClientHistory history) {
        this.history = history;
    }

    void append(RaftCore raft) {
        int value = history.beginAppend();
        OptionalLong index = raft.propose(MachineState.command(value));
        if (index.isPresent()) {
            appends.put(index.getAsLong(), new Append(raft.currentTerm(), value));
        } else {
            refuse(value);
        }
    }

    void read(RaftCore raft) {
        lastRead++;
        if (raft.read(lastRead)) {
            newReads.put(lastRead, new NewRead(history.beginRead(), history.committedIndex()));
        } else {
            answers.add("A client is told to ask later.");
        }
    }

    /// The server has applied `entry`, and its state is `state` now.
    void applied(LogEntry entry, MachineState state) {
        history.committed(entry.index());
        Append append = appends.remove(entry.index());
        if (append == null) {
            return;
        }
        if (append.term() == entry.term()) {
            long offset = state.values() - 1L;
            history.answerAppend(offset);
            answers.add(
                    "A client is told that v" + append.value() + " is at offset " + offset + ".");
        } else {
            refuse(append.value());
        }
    }

    private void refuse(int value) {
        history.refuseAppend(value);
        answers.add("A client is told that v" + value + " was not appended.");
    }

    void readable(ReadIndex.Reply reply) {
        NewRead read = newReads.remove(reply.read());
        if (read != null) {
            history.confirmRead(read.committedIndex(), reply.readIndex());
            reads.add(new Read(read.floor(), reply.readIndex()));
        }
    }

    /// Answers the reads for which the server has applied enough.
    void answerReads(long lastApplied, MachineState state) {
        reads.removeIf(read -> read.readIndex() <= lastApplied && answer(read, state));
    }

    private boolean answer(Read read, MachineState state) {
        answers.add("A client is told that there are " + state.values() + " values.");
        history.answerRead(read.floor(), state.values());
        return true;
    }

    /// The server has crashed: no client will know what became of the requests.
    void forget() {
        appends.clear();
        newReads.clear();
        reads.clear();
    }

    /// What clients were told since the last call.
    List<String> takeAnswers() {
        List<String> taken = List.copyOf(answers);
        answers.clear();
        return taken;
    }
}
