package proglog.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import proglog.Background;

/// Readable records are applied, and on the disk.
final class ReadableOffsetsTest {

    private final AtomicLong stored = new AtomicLong();
    private final ReadableOffsets readable = new ReadableOffsets(stored::get);
    private final List<String> done = new CopyOnWriteArrayList<>();

    @Test
    void needsBothTheCommitAndTheDisk() {
        readable.applied(3);
        assertThat(readable.mark().next()).isZero();

        store(2);
        assertThat(readable.mark().next()).isEqualTo(2);

        store(9);
        assertThat(readable.mark().next()).isEqualTo(3);
    }

    @Test
    void ignoresATruncatedEndOfTheDisk() {
        store(10); // seven of them are never committed
        readable.applied(3);
        stored.set(3);

        readable.applied(6); // by the others

        assertThat(readable.mark().next()).isEqualTo(3);
        store(6);
        assertThat(readable.mark().next()).isEqualTo(6);
    }

    @Test
    void ignoresEntriesThatAreReplacedWhileItLooksAtTheDisk() {
        Queue<Runnable> meanwhile = new ArrayDeque<>();
        ReadableOffsets racing =
                new ReadableOffsets(() -> {
                    long seen = stored.get();
                    Optional.ofNullable(meanwhile.poll()).ifPresent(Runnable::run);
                    return seen;
                });
        stored.set(10);
        meanwhile.add(() -> {
            stored.set(3);
            racing.applied(6);
        });

        racing.move();

        assertThat(racing.mark().next())
                .as(
                        "the disk had 10 records. Just after move had asked it, it was cut to 3,"
                            + " and 6 other records were applied; the mark, if move reads applied"
                            + " first")
                .isEqualTo(3);
    }

    @Test
    void runsActionsOutsideItsLock() {
        List<Boolean> hasEnded = new ArrayList<>();
        Runnable callBack =
                () -> {
                    Thread other =
                            Thread.ofPlatform().daemon().start(() -> whenReadable("later", 9));
                    while (other.isAlive() && other.getState() != Thread.State.WAITING) {
                        Thread.onSpinWait();
                    }
                    hasEnded.add(!other.isAlive());
                };
        store(1);

        readable.whenReadable(1, callBack);
        readable.applied(1);
        readable.whenReadable(1, callBack);

        assertThat(hasEnded)
                .as(
                        "could another thread call whenReadable while an action ran, in move and in"
                                + " whenReadable?")
                .containsExactly(true, true);
    }

    @Test
    void neverGoesBack() {
        store(5);
        readable.applied(5);

        store(4);

        assertThat(readable.mark().next()).isEqualTo(5);
    }

    @Test
    void anyThreadMayAdvanceForAnother() throws InterruptedException {
        whenReadable("first", 1);
        store(9);
        try (var applying =
                Background.start(() -> {
                    readable.applied(1);
                    return done.contains("first");
                })) {
            assertThat(applying.result()).isTrue();
        }
        readable.close();
        try (var asking =
                Background.start(() -> {
                    whenReadable("never", 9);
                    readable.release();
                    return done.contains("never");
                })) {
            assertThat(asking.result()).isTrue();
        }
    }

    @Test
    void runsActionsInTheOrderOfTheirOffsets() {
        whenReadable("third", 3);
        whenReadable("first", 1);
        whenReadable("second", 2);
        store(9);

        readable.applied(2);
        assertThat(done).containsExactly("first", "second");

        readable.applied(3);
        assertThat(done).containsExactly("first", "second", "third");
    }

    @Test
    void runsAnActionAtOnceIfItsOffsetIsReadable() {
        store(1);
        readable.applied(1);

        whenReadable("at once", 1);

        assertThat(done).containsExactly("at once");
    }

    @Test
    void runsAllActionsWhenClosed() {
        whenReadable("before", 1);
        readable.close();
        assertThat(done).containsExactly("before");

        whenReadable("after", 2);

        assertThat(done).containsExactly("before", "after");
    }

    @Test
    void losesNoAdvanceOfTwoThreads() throws InterruptedException {
        int steps = 5_000;
        try (var disk = Background.start(() -> count(steps, this::store));
                var agreement = Background.start(() -> count(steps, readable::applied))) {
            disk.result();
            agreement.result();
        }

        assertThat(readable.mark().next()).isEqualTo(steps);
    }

    @Test
    void losesNoActionAddedDuringAnAdvance() throws InterruptedException {
        int steps = 5_000;
        store(steps);
        List<Long> seen = new ArrayList<>();
        try (var waiting =
                Background.start(() -> count(steps, next -> whenReadable("" + next, next)))) {
            count(steps, readable::applied);
            waiting.result();
        }

        done.forEach(one -> seen.add(Long.parseLong(one)));
        assertThat(seen).hasSize(steps).doesNotHaveDuplicates();
    }

    private interface Step {
        void to(long next);
    }

    private static int count(int steps, Step step) {
        for (int next = 1; next <= steps; next++) {
            step.to(next);
        }
        return steps;
    }

    private void store(long next) {
        stored.set(next);
        readable.move();
    }

    private void whenReadable(String name, long next) {
        readable.whenReadable(next, () -> done.add(name));
    }
}
