package proglog.torture.transactions;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Lets a late request reach its node just before the end of its producer's next transaction. For
/// many threads.
final class NextEnds {

    private static final Duration LIMIT = Duration.ofSeconds(15);
    private static final Duration HEAD_START = Duration.ofMillis(150);

    private final List<Late> waiting = new CopyOnWriteArrayList<>();

    private record Late(String producer, CountDownLatch ends) {}

    /// Waits for the end of the producer's present transaction, and for that of the next. Returns
    /// false if they have not come in time.
    boolean awaitNextTransaction(String producer) throws InterruptedException {
        Late late = new Late(producer, new CountDownLatch(2));
        waiting.add(late);
        try {
            return late.ends().await(LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        } finally {
            waiting.remove(late);
        }
    }

    /// An `EndTxn` of `producer` has come. Holds it up if a late request is to overtake it.
    void arrive(String producer) throws InterruptedException {
        boolean isOvertaken = false;
        for (Late late : waiting) {
            if (late.producer().equals(producer)) {
                late.ends().countDown();
                isOvertaken |= late.ends().getCount() == 0;
            }
        }
        if (isOvertaken) {
            Thread.sleep(HEAD_START);
        }
    }
}
