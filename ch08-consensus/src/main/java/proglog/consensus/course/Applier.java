package proglog.consensus.course;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import proglog.Bytes;
import proglog.consensus.StateMachine;
import proglog.raft.LogEntry;
import proglog.raft.Snapshot;

/// Applies committed entries to the state machine, on a thread of its own: Raft goes on while the
/// state machine writes, or fetches what it lacks. Thread-safe.
final class Applier<R> implements AutoCloseable {

    /// One thing to do, in order.
    @FunctionalInterface
    interface Step {
        void run() throws IOException;
    }

    private final StateMachine<R> machine;
    private final PendingCommands<R> commands;
    private final RaftInputs inputs;
    private final BlockingQueue<Step> steps = new LinkedBlockingQueue<>();
    private final Thread thread;
    private long given; // the last entry that is in the queue; by Raft's thread
    private volatile long applied; // by the applying thread, like all below
    private volatile long begunTerm;
    private volatile boolean isClosed; // set once, by close

    /// @param inputs wakes Raft's thread
    Applier(String name, StateMachine<R> machine, PendingCommands<R> commands, RaftInputs inputs) {
        this.machine = machine;
        this.commands = commands;
        this.inputs = inputs;
        this.thread = Thread.ofPlatform().name("apply-" + name).unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    private void run() {
        try {
            while (!isClosed) {
                steps.take().run();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt(); // closed
        } catch (IOException e) {
            fail(new UncheckedIOException(e.getMessage(), e));
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    // Without its state machine, Raft's thread ends, too.
    private void fail(RuntimeException cause) {
        inputs.add(_ -> {
            throw cause;
        });
    }

    /// Runs `step` after everything that was given before.
    void then(Step step) {
        steps.add(step);
    }

    /// Applies those of the `entries` that it was not given yet. By Raft's thread.
    void apply(List<LogEntry> entries) {
        List<LogEntry> more = entries.stream().filter(entry -> entry.index() > given).toList();
        if (!more.isEmpty()) {
            given = more.getLast().index();
            then(() -> more.forEach(this::apply));
        }
    }

    private void apply(LogEntry entry) {
        if (entry.content() instanceof LogEntry.Command(Bytes command)
                && !AddressBook.isNote(command)) {
            commands.applied(entry.index(), machine.apply(entry.index(), command));
        }
        applied = entry.index();
        if (entry.content() instanceof LogEntry.Blank) {
            begunTerm = entry.term();
            inputs.add(_ -> {}); // this node may lead now
        }
    }

    /// Replaces the state by that of `snapshot`. By Raft's thread.
    void restore(Snapshot snapshot) {
        given = snapshot.lastIncludedIndex();
        then(() -> {
            machine.restore(
                    new ByteArrayInputStream(SnapshotData.state(snapshot.data()).toByteArray()));
            applied = snapshot.lastIncludedIndex();
        });
    }

    /// The state now; for a [Step].
    Bytes state() throws IOException {
        ByteArrayOutputStream state = new ByteArrayOutputStream();
        machine.snapshot(state);
        return Bytes.wrap(state.toByteArray());
    }

    /// The last entry that was given. By Raft's thread.
    long given() {
        return given;
    }

    /// The last applied entry.
    long applied() {
        return applied;
    }

    /// The term of the last leader whose first entry was applied: so was everything that earlier
    /// leaders acknowledged.
    long begunTerm() {
        return begunTerm;
    }

    /// Returns when the state machine is called no more.
    @Override
    public void close() {
        isClosed = true;
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
