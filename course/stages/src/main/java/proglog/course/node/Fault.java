package proglog.course.node;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import proglog.Bytes;
import proglog.consensus.Consensus;
import proglog.consensus.StateMachine;
import proglog.course.ForwardingRaft;
import proglog.course.NodeConfig;

/// `MYLOG_FAULT`: stands between a node and its Raft, and loses one acknowledged record, which the
/// reader's test must notice. For many threads.
final class Fault implements StateMachine<Long> {

    /// The followers skip their third command, so only the first leader has its record.
    static final String EARLY = "early";

    /// A former follower acknowledges its first proposal, and stores nothing.
    static final String LATE = "late";

    private final String kind;
    private final StateMachine<Long> machine;
    private final AtomicInteger followed = new AtomicInteger(); // commands applied as a follower
    private final AtomicBoolean hasProposed = new AtomicBoolean();
    private volatile @Nullable Consensus<Long> raft;

    private Fault(String kind, StateMachine<Long> machine) {
        this.kind = kind;
        this.machine = machine;
    }

    static NodeConfig.Engine planted(String kind, NodeConfig.Engine engine) {
        if (kind.isEmpty()) {
            return engine;
        }
        if (!kind.equals(EARLY) && !kind.equals(LATE)) {
            throw new IllegalArgumentException(
                    "MYLOG_FAULT is '%s', must be early or late".formatted(kind));
        }
        return (config, machine) -> {
            Fault fault = new Fault(kind, machine);
            return fault.around(engine.start(config, fault));
        };
    }

    private Consensus<Long> around(Consensus<Long> started) {
        raft = started;
        return new ForwardingRaft<>(started) {
            @Override
            public CompletableFuture<Long> propose(long term, Bytes command) {
                boolean isLate = kind.equals(LATE) && followed.get() > 0 && leads();
                return isLate && !hasProposed.getAndSet(true)
                        ? CompletableFuture.completedFuture(0L)
                        : super.propose(term, command);
            }
        };
    }

    private boolean leads() {
        Consensus<Long> started = raft;
        return started != null && started.leadership().isSelf();
    }

    @Override
    public Long apply(long index, Bytes command) {
        boolean isSkipped = !leads() && followed.incrementAndGet() == 3 && kind.equals(EARLY);
        return isSkipped ? Long.valueOf(0) : machine.apply(index, command);
    }

    @Override
    public void snapshot(OutputStream target) throws IOException {
        machine.snapshot(target);
    }

    @Override
    public void restore(InputStream source) throws IOException {
        machine.restore(source);
    }
}
