package proglog.torture.transactions;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import proglog.torture.transactions.ProducerSession.Offsets;
import proglog.torture.transactions.Transaction.Outcome;

/// The producing side of one application. It ends each transaction in a random [Ending], and
/// replaces a producer that has failed. For one thread only.
final class Application implements AutoCloseable {

    private static final Duration RETRY = Duration.ofMillis(500);

    private final String name;
    private final Map<String, Object> settings;
    private final Duration pause;
    private final Random random;
    private final Recorder recorder;
    private final Crew zombies;
    private Optional<ProducerSession> session = Optional.empty();
    private int abandoned;

    /// @param pause the average time for which a transaction waits between its halves
    /// @param zombies runs the producers that are replaced
    Application(
            String name,
            Map<String, Object> settings,
            Duration pause,
            Random random,
            Recorder recorder,
            Crew zombies) {
        this.name = name;
        this.settings = settings;
        this.pause = pause;
        this.random = random;
        this.recorder = recorder;
        this.zombies = zombies;
    }

    String name() {
        return name;
    }

    /// Makes one attempt to start a producer, if there is none. When it returns true, no earlier
    /// transaction of this application can still be decided to commit.
    boolean isReady() throws InterruptedException {
        if (session.filter(ProducerSession::isUsable).isEmpty()) {
            close();
            session = ProducerSession.start(name + "-" + abandoned, settings, recorder);
            if (session.isEmpty()) {
                Thread.sleep(RETRY);
            }
        }
        return session.isPresent();
    }

    /// Runs one transaction after [#isReady], and returns whether it is known to be committed.
    boolean transact(List<Write> writes, Optional<Offsets> offsets) throws InterruptedException {
        Ending ending = recorder.harness().isOver() ? Ending.COMMIT : Ending.choose(random);
        recorder.harness().count("transactions " + ending.words());
        ProducerSession own = session.orElseThrow();
        ProducerSession.Open open = own.begin();
        int half = (writes.size() + 1) / 2;
        open.send(writes.subList(0, half));
        open.flush();
        // Most late requests arrive now, when they would tear the transaction.
        Thread.sleep(random.nextLong(2 * pause.toMillis()));
        Runnable rest =
                () -> {
                    open.send(writes.subList(half, writes.size()));
                    offsets.ifPresent(open::send);
                };
        Outcome outcome =
                switch (ending) {
                    case COMMIT -> {
                        rest.run();
                        yield open.commit();
                    }
                    case ABORT -> {
                        rest.run();
                        yield open.abort();
                    }
                    case OVERSTAY -> {
                        long timeout = StableOffsets.TIMEOUT.toMillis();
                        Thread.sleep(random.nextLong(timeout * 3 / 4, timeout * 3 / 2));
                        rest.run();
                        yield open.commit();
                    }
                    case ABANDON -> {
                        rest.run();
                        abandoned++;
                        yield open.abandon();
                    }
                    case FENCED, RACE -> {
                        replace(own, ending, () -> goOn(own, open, rest, writes, offsets));
                        yield Outcome.UNKNOWN;
                    }
                };
        return outcome == Outcome.COMMITTED;
    }

    private void replace(ProducerSession zombie, Ending ending, Runnable work)
            throws InterruptedException {
        session = Optional.empty();
        if (ending == Ending.FENCED) {
            var _ = isReady();
        }
        zombies.start(
                "zombie of " + name,
                () -> {
                    try (zombie) {
                        work.run();
                    }
                });
    }

    // A zombie that can abort believes that it is alive, and tries the same work again.
    private static void goOn(
            ProducerSession zombie,
            ProducerSession.Open open,
            Runnable rest,
            List<Write> writes,
            Optional<Offsets> offsets) {
        rest.run();
        if (open.commit() == Outcome.ABORTED && zombie.isUsable()) {
            ProducerSession.Open again = zombie.begin();
            again.send(writes);
            offsets.ifPresent(again::send);
            var _ = again.commit();
        }
    }

    @Override
    public void close() {
        session.ifPresent(ProducerSession::close);
        session = Optional.empty();
    }
}
