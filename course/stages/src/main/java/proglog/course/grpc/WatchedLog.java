package proglog.course.grpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import proglog.course.Log;

/// A log in memory that counts how it is used, and fails or stalls where a check says so. For many
/// threads.
final class WatchedLog implements Log {

    /// What the threads that read this log have died of.
    final Queue<Throwable> uncaught = new ConcurrentLinkedQueue<>();

    // All guarded by this.
    private final List<byte[]> records = new ArrayList<>();
    private final Map<String, Exception> failures = new HashMap<>(); // by value
    private final Set<Thread> readers = new HashSet<>();
    private long first; // the offset of the first of `records`
    private int appends;
    private long reads;
    private int waiters;
    private int expiries;
    private int expiredAhead; // how many further waits end at once
    private long longestWaitNanos;
    private boolean holdsReads;
    private int heldReads;
    private boolean wasReadInterrupted;
    private boolean hasRival;
    private boolean isClosed;

    @Override
    public synchronized long append(List<byte[]> values) throws IOException {
        appends++;
        if (values.isEmpty()) {
            throw new IllegalStateException("an append needs one or more values");
        }
        for (byte[] value : values) {
            failFor(value);
        }
        List<byte[]> rivals = hasRival ? List.of("rival".getBytes(UTF_8)) : List.of();
        records.addAll(rivals);
        long offset = end();
        values.forEach(value -> records.add(value.clone()));
        records.addAll(rivals);
        notifyAll();
        return offset;
    }

    @Override
    public synchronized Optional<byte[]> read(long offset) throws IOException {
        noteReader();
        reads++;
        hold();
        if (offset < first || offset >= end()) {
            return Optional.empty();
        }
        byte[] value = records.get((int) (offset - first));
        failFor(value);
        return Optional.of(value.clone());
    }

    @Override
    public synchronized long end() {
        return first + records.size();
    }

    @Override
    public synchronized boolean await(long offset, Duration timeout) throws InterruptedException {
        noteReader();
        long deadline = System.nanoTime() + NANOSECONDS.convert(timeout);
        int expiry = expiries;
        longestWaitNanos = Math.max(longestWaitNanos, NANOSECONDS.convert(timeout));
        if (offset >= end() && expiredAhead > 0) {
            expiredAhead--;
            return false;
        }
        while (offset >= end()) {
            long left = deadline - System.nanoTime();
            if (left <= 0 || expiry != expiries) {
                return false;
            }
            waiters++;
            try {
                NANOSECONDS.timedWait(this, left);
            } finally {
                waiters--;
            }
            requireOpen();
        }
        return true;
    }

    /// Ends the threads that a service has left behind in this log.
    @Override
    public synchronized void close() {
        isClosed = true;
        holdsReads = false;
        notifyAll();
    }

    /// Gives the first record this offset. No check asks for an earlier one.
    synchronized void beginAt(long offset) {
        first = offset;
    }

    synchronized void add(String... values) {
        for (String value : values) {
            records.add(value.getBytes(UTF_8));
        }
        notifyAll();
    }

    synchronized List<String> values() {
        return records.stream().map(value -> new String(value, UTF_8)).toList();
    }

    /// Lets each append and each read of `value` throw `failure`.
    synchronized void failOn(String value, Exception failure) {
        failures.put(value, failure);
    }

    /// Lets another producer append one record just before each append, and one just after it.
    synchronized void admitRival() {
        hasRival = true;
    }

    /// Lets the calls that wait in [#await] return false, as if their time had passed, and the next
    /// 10,000 too.
    synchronized void expireWaits() {
        expiries++;
        expiredAhead = 10_000;
        notifyAll();
    }

    /// While true, a read does not return, as on a slow disk.
    synchronized void holdReads(boolean holds) {
        holdsReads = holds;
        notifyAll();
    }

    synchronized int heldReads() {
        return heldReads;
    }

    synchronized boolean wasReadInterrupted() {
        return wasReadInterrupted;
    }

    /// The longest timeout that [#await] was given.
    synchronized Duration longestWait() {
        return Duration.ofNanos(longestWaitNanos);
    }

    /// Those that failed count, too.
    synchronized int appends() {
        return appends;
    }

    synchronized long reads() {
        return reads;
    }

    synchronized int waiters() {
        return waiters;
    }

    /// The threads that have called [#read] or [#await].
    synchronized List<Thread> readers() {
        return List.copyOf(readers);
    }

    private void noteReader() {
        if (readers.add(Thread.currentThread())) {
            Thread.currentThread().setUncaughtExceptionHandler((_, death) -> uncaught.add(death));
        }
        requireOpen();
    }

    private void hold() throws IOException {
        heldReads++;
        try {
            while (holdsReads) {
                wait(); // close ends it
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            heldReads--;
        }
        if (Thread.currentThread().isInterrupted()) {
            wasReadInterrupted = true;
            throw new IOException("the thread was interrupted in a read");
        }
    }

    private void failFor(byte[] value) throws IOException {
        switch (failures.isEmpty() ? null : failures.get(new String(value, UTF_8))) {
            case IOException failure -> throw failure;
            case RuntimeException failure -> throw failure;
            case null, default -> {}
        }
    }

    private void requireOpen() {
        if (isClosed) {
            throw new IllegalStateException("the check is over");
        }
    }
}
