package proglog.torture;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import proglog.torture.progress.Patience;

/// State shared by all clients: connections, history, and whether to continue. For many threads.
final class ClientContext {

    private final NodeConnections connections;
    private final History history;
    private final ObservedRecords observed = new ObservedRecords();
    private final PartitionLedger ledger = new PartitionLedger();
    private final Sickness sickness;
    private final Patience patience;
    private final RunFigures figures = new RunFigures();
    private final List<Advances> advances = new CopyOnWriteArrayList<>();
    private final CountDownLatch over = new CountDownLatch(1);
    private final AtomicLong next = new AtomicLong();
    private final AtomicLong acknowledged = new AtomicLong();

    ClientContext(
            NodeConnections connections, History history, Sickness sickness, Patience patience) {
        this.patience = patience;
        this.connections = connections;
        this.history = history;
        this.sickness = sickness;
    }

    NodeConnections connections() {
        return connections;
    }

    History history() {
        return history;
    }

    ObservedRecords observed() {
        return observed;
    }

    PartitionLedger ledger() {
        return ledger;
    }

    Sickness sickness() {
        return sickness;
    }

    /// The patience for a recovery.
    Patience patience() {
        return patience;
    }

    RunFigures figures() {
        return figures;
    }

    /// Expects that `client` advances within `limit` while a majority is well.
    Advances expect(String client, Duration limit) {
        Advances own = new Advances(client, limit);
        advances.add(own);
        return own;
    }

    /// The advances of all clients that are expected to advance.
    List<Advances> advances() {
        return List.copyOf(advances);
    }

    /// One past the highest acknowledged offset.
    long next() {
        return next.get();
    }

    /// The number of acknowledged appends.
    long acknowledged() {
        return acknowledged.get();
    }

    void acknowledge(long end) {
        next.accumulateAndGet(end, Math::max);
        acknowledged.incrementAndGet();
    }

    /// Tells all clients to stop.
    void end() {
        over.countDown();
    }

    boolean isOver() {
        return over.getCount() == 0;
    }

    /// Waits; returns whether to continue.
    boolean pause(long millis) throws InterruptedException {
        return !over.await(millis, TimeUnit.MILLISECONDS);
    }
}
