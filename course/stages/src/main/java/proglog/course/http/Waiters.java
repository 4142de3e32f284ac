package proglog.course.http;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofNanos;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import proglog.Deadline;
import proglog.course.Log;
import proglog.course.Steps;
import proglog.course.seeds.Draws;
import proglog.course.seeds.Move;

/// A log, and the readers that wait in it. Each method throws a story if a reader returns when it
/// should wait, or the other way round. Closing interrupts all threads. For one thread only.
final class Waiters extends Steps implements AutoCloseable {

    static final Duration HOUR = Duration.ofHours(1);
    static final String POLLS =
            "Do not poll: wait on the lock for all the time that is left, and let append wake the"
                    + " reader.";
    private static final String LOOP =
            "Wait in a loop: after each wake-up, look at the end of the log and at the time again.";
    private static final String TOO_SOON =
            LOOP + " Do not cast the offset to an int, and add nothing to it.";

    // An int holds the milliseconds of the first only, and not the seconds of the last.
    private static final List<Duration> LONG =
            List.of(HOUR, Duration.ofMillis(1L << 32), ofDays(30), ofDays(36_500));

    record Reader(String name, long offset, Actor<Boolean> actor) {}

    private final Log log;
    private final List<Actor<?>> actors = new ArrayList<>();
    private final List<Reader> waiting = new ArrayList<>();
    private int readers;
    private long end;

    Waiters(Log log) {
        this.log = log;
    }

    Log log() {
        return log;
    }

    void play(Draws draws) {
        draws.steps(
                14,
                Move.of(4, () -> append(draws.between(1, draws.oneIn(10) ? 300 : 3))),
                Move.of(6, () -> await(offset(draws), draws.oneOf(LONG))),
                Move.of(2, () -> await(offset(draws), ofNanos(draws.between(0, 2_500_000)))),
                Move.of(2, () -> interrupt(draws.oneOf(waiting))).when(() -> !waiting.isEmpty()),
                Move.of(1, this::awaitAfterAnInterrupt));
        append(4);
        List.copyOf(waiting).forEach(this::interrupt);
    }

    private long offset(Draws draws) {
        long near = draws.oneIn(4) ? draws.between(0, end) : end + draws.between(0, 3);
        return draws.oneIn(8) ? draws.oneOf(List.of(near + (1L << 32), Long.MAX_VALUE)) : near;
    }

    /// Waits for the result, unless the record is missing and the timeout is an hour or more.
    Reader await(long offset, Duration timeout) {
        Reader reader = begin(offset, timeout);
        if (offset < end) {
            expect(true, reader, "Look at the end of the log before anything else.");
        } else if (timeout.compareTo(HOUR) < 0) {
            expect(false, reader, TOO_SOON + " Note that wait(0) means to wait forever.");
            step("the time of %s ran out".formatted(reader.name()));
        } else {
            boolean sleeps = reader.actor().settles(Duration.ofSeconds(3));
            require(sleeps, "The reader keeps a processor busy while it waits.", POLLS);
            waiting.add(reader);
            requireWaiting(Duration.ZERO);
        }
        return reader;
    }

    /// Only starts the reader.
    Reader begin(long offset, Duration timeout) {
        String name = "reader " + ++readers;
        step("%s called await(%s, %s ns)".formatted(name, offset, timeout.toNanos()));
        return new Reader(name, offset, start(() -> awaitInFull(offset, timeout)));
    }

    private boolean awaitInFull(long offset, Duration timeout) throws InterruptedException {
        long start = System.nanoTime();
        boolean isThere = log.await(offset, timeout);
        long nanos = System.nanoTime() - start;
        require(
                isThere || nanos >= timeout.toNanos(),
                "await returned false after %s ns, before its time was up.".formatted(nanos),
                LOOP + " Count in nanoseconds: toMillis rounds down. Keep times in longs.");
        return isThere;
    }

    void append(int count) {
        step("a writer appended the records [%s, %s)".formatted(end, end + count));
        List<byte[]> batch = Values.numbered("a", count);
        start(() -> count == 1 ? log.append(batch.getFirst()) : log.append(batch)).result(steps());
        end += count;
        for (Reader reader : waiting.stream().filter(one -> one.offset() < end).toList()) {
            waiting.remove(reader);
            expect(
                    true,
                    reader,
                    "Does append wake all waiting threads, with notifyAll or signalAll, for each"
                            + " record of its batch? Does a reader that gives up or gets its record"
                            + " remove something that the others still need, or keep the lock?");
        }
        requireWaiting(Duration.ofMillis(1));
    }

    /// Gives the readers whose records are missing so much time to return all the same.
    void requireWaiting(Duration time) {
        var _ = Deadline.after(time).pause(time);
        for (Reader reader : waiting) {
            if (reader.actor().isDone()) {
                step("%s got %s".formatted(reader.name(), reader.actor().result(steps())));
                throw story("A reader did not wait for its record.", TOO_SOON, null);
            }
        }
    }

    void interrupt(Reader reader) {
        requireWaiting(Duration.ZERO);
        waiting.remove(reader);
        reader.actor().thread().interrupt();
        step(reader.name() + " was interrupted");
        requireInterrupted(reader.actor());
    }

    private void awaitAfterAnInterrupt() {
        step("a reader was interrupted, and then called await(%s, 1 hour)".formatted(end));
        requireInterrupted(
                start(() -> {
                    Thread.currentThread().interrupt();
                    return log.await(end, HOUR);
                }));
    }

    private void requireInterrupted(Actor<Boolean> reader) {
        String advice = "Do not catch the InterruptedException: that is how a reader is stopped.";
        if (!reader.endsByInterrupt("The reader still waits.", steps(), advice)) {
            step("await returned " + reader.result(steps()));
            throw story("await must throw an InterruptedException.", advice, null);
        }
    }

    void expect(boolean expected, Reader reader, String advice) {
        String should = "For %s, await should return %s".formatted(reader.name(), expected);
        if (reader.actor().result(should + ", but it still waits.", steps(), advice) != expected) {
            step("%s got %s".formatted(reader.name(), !expected));
            throw story(should + ".", advice, null);
        }
    }

    <T> Actor<T> start(Callable<T> work) {
        Actor<T> actor = Actor.start(work);
        actors.add(actor);
        return actor;
    }

    @Override
    public void close() {
        actors.forEach(Actor::close);
    }
}
