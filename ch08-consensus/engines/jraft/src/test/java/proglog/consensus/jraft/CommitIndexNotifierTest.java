package proglog.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;

class CommitIndexNotifierTest {

    private final BlockingQueue<String> said = new LinkedBlockingQueue<>();

    @Test
    void sendsTheCommitIndexWhenNothingFollows() throws InterruptedException {
        try (CommitIndexNotifier commitNotifier =
                CommitIndexNotifier.start(() -> true, () -> said.add("told"))) {
            commitNotifier.committed();
            assertSaid("told");

            commitNotifier.committed();
            assertSaid("told");
        }
    }

    @Test
    void leavesItToTheNextEntry() throws InterruptedException {
        AtomicInteger looks = new AtomicInteger();
        BooleanSupplier isQuiet = () -> looks.incrementAndGet() == 5;
        try (CommitIndexNotifier commitNotifier =
                CommitIndexNotifier.start(isQuiet, () -> said.add("told"), this::note)) {
            commitNotifier.committed();

            assertSaid("1 ms", "2 ms", "4 ms", "4 ms", "4 ms", "told");
        }
    }

    @Test
    void waitsUntilNothingWasCommittedForAWhile() throws InterruptedException {
        BlockingQueue<CommitIndexNotifier> begun = new LinkedBlockingQueue<>();
        AtomicInteger pauses = new AtomicInteger();
        LongConsumer pause =
                nanos -> {
                    note(nanos);
                    if (pauses.incrementAndGet() < 3) {
                        begun.element().committed();
                    }
                };
        try (CommitIndexNotifier commitNotifier =
                CommitIndexNotifier.start(() -> true, () -> said.add("told"), pause)) {
            begun.add(commitNotifier);
            commitNotifier.committed();
            assertSaid("1 ms", "2 ms", "4 ms", "told");

            commitNotifier.committed();
            assertSaid("1 ms", "told");
        }
    }

    @Test
    void sendsNothingAfterClosing() throws InterruptedException {
        BlockingQueue<CommitIndexNotifier> begun = new LinkedBlockingQueue<>();
        Thread[] threads = new Thread[1];
        LongConsumer pause =
                nanos -> {
                    threads[0] = Thread.currentThread();
                    begun.element().close();
                    note(nanos);
                };
        CommitIndexNotifier commitNotifier =
                CommitIndexNotifier.start(() -> false, () -> said.add("told"), pause);
        begun.add(commitNotifier);
        commitNotifier.committed();

        assertSaid("1 ms");
        threads[0].join();
        assertThat(said).isEmpty();
    }

    private void note(long nanos) {
        said.add(TimeUnit.NANOSECONDS.toMillis(nanos) + " ms");
    }

    private void assertSaid(String... words) throws InterruptedException {
        for (String word : words) {
            assertThat(said.poll(10, TimeUnit.SECONDS)).isEqualTo(word);
        }
    }
}
