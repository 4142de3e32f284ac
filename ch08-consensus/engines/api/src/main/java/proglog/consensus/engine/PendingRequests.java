package proglog.consensus.engine;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import proglog.CommitLogException;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;
import proglog.background.BackgroundFailures;

/// The futures of all pending requests. Each one times out, and the commands that wait for their
/// commit are bounded in number and size. Thread-safe.
public final class PendingRequests implements AutoCloseable {

    /// How many commands may wait for their commit.
    public static final int MAX_COMMANDS = 4096;

    private static final long MAX_BYTES =
            Math.clamp(Runtime.getRuntime().maxMemory() / 8, 17L << 20, 64L << 20);
    private static final long CHECK_MILLIS = 500;
    private static final int OWN_BYTES = 2 * 1024 * 1024;
    private static final int SMALL_BYTES = 64 * 1024;
    private static final ScheduledExecutorService WATCH =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("raft-pending").factory());

    private final Set<Request> requests = ConcurrentHashMap.newKeySet();
    private final AtomicLong bytes = new AtomicLong(); // of commands
    private final AtomicLong sharedBytes; // of these and of others
    private final int maxCommands;
    private final AtomicBoolean isWatching = new AtomicBoolean();
    private volatile boolean isStarted; // set once, by start
    private volatile Runnable onRequest = () -> {};
    private volatile boolean isClosed; // set once, by close

    /// A pending request. Compared by identity.
    private static final class Request {

        private final CompletableFuture<?> future;
        private final long deadline;
        private final boolean isCommand;
        private final Supplier<CommitLogException> late;

        Request(
                CompletableFuture<?> future,
                long deadline,
                boolean isCommand,
                Supplier<CommitLogException> late) {
            this.future = future;
            this.deadline = deadline;
            this.isCommand = isCommand;
            this.late = late;
        }
    }

    private PendingRequests(AtomicLong sharedBytes, int maxCommands) {
        this.sharedBytes = sharedBytes;
        this.maxCommands = maxCommands;
    }

    /// Starts to time out overdue requests.
    public static PendingRequests start() {
        return start(new AtomicLong(), MAX_COMMANDS);
    }

    /// Starts with a limit of `maxCommands`. All instances that use `sharedBytes` share one bound
    /// on the total size of their commands.
    public static PendingRequests start(AtomicLong sharedBytes, int maxCommands) {
        PendingRequests pending = new PendingRequests(sharedBytes, maxCommands);
        pending.isStarted = true;
        return pending;
    }

    // Stalled groups may hold all of the shared bytes. They must not block this group's ordinary
    // batches, or a small command.
    private boolean hasRoom(int length) {
        long all = sharedBytes.get();
        return all == 0
                || all + length <= MAX_BYTES
                || (bytes.get() + length <= OWN_BYTES && all + length <= MAX_BYTES + MAX_BYTES / 2)
                || (isQuiet() && length <= SMALL_BYTES);
    }

    private void count(int length) {
        bytes.addAndGet(length);
        sharedBytes.addAndGet(length);
    }

    /// A future for a command of `length` bytes. After the timeout its outcome is unknown. The
    /// future fails at once if there are too many commands.
    public <T> CompletableFuture<T> command(int length, long timeoutNanos) {
        if (requests.size() >= maxCommands || !hasRoom(length)) {
            return CompletableFuture.failedFuture(
                    new LogUnavailableException(
                            "overloaded: %s commands of %s bytes are in flight"
                                    .formatted(requests.size(), sharedBytes.get())));
        }
        count(length);
        CompletableFuture<T> future =
                add(
                        timeoutNanos,
                        true,
                        () ->
                                new OutcomeUnknownException(
                                        "not committed within %s ms"
                                                .formatted(
                                                        TimeUnit.NANOSECONDS.toMillis(
                                                                timeoutNanos))));
        var _ = future.whenComplete((_, _) -> count(-length));
        return future;
    }

    /// Whether no command is in flight.
    public boolean isQuiet() {
        return bytes.get() == 0;
    }

    /// A future that fails with `late` after `timeoutNanos`.
    public <T> CompletableFuture<T> future(long timeoutNanos, Supplier<CommitLogException> late) {
        return add(timeoutNanos, false, late);
    }

    private <T> CompletableFuture<T> add(
            long timeoutNanos, boolean isCommand, Supplier<CommitLogException> late) {
        CompletableFuture<T> future = new CompletableFuture<>();
        Request request = new Request(future, System.nanoTime() + timeoutNanos, isCommand, late);
        requests.add(request);
        var _ = future.whenComplete((_, _) -> requests.remove(request));
        if (isClosed) {
            future.completeExceptionally(LogUnavailableException.closed());
        }
        watch();
        onRequest.run();
        return future;
    }

    /// Runs `listener` after each new request. It must not block.
    public void onRequest(Runnable listener) {
        onRequest = listener;
    }

    /// Whether no request is pending.
    public boolean isEmpty() {
        return requests.isEmpty();
    }

    // Only while there are requests. The checks of all engines share a wake-up.
    private void watch() {
        if (isStarted && !isWatching.get() && isWatching.compareAndSet(false, true)) {
            long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
            var _ =
                    WATCH.schedule(
                            () -> BackgroundFailures.attempt("raft-pending", this::expire),
                            CHECK_MILLIS - Math.floorMod(millis, CHECK_MILLIS),
                            TimeUnit.MILLISECONDS);
        }
    }

    private void expire() {
        long now = System.nanoTime();
        for (Request request : requests) {
            if (now - request.deadline >= 0) {
                request.future.completeExceptionally(request.late.get());
            }
        }
        isWatching.set(false);
        if (!requests.isEmpty()) {
            watch();
        }
    }

    /// Fails all commands: this node may never learn their outcome.
    public void leadershipLost() {
        for (Request request : requests) {
            if (request.isCommand) {
                request.future.completeExceptionally(
                        new OutcomeUnknownException(
                                "this node lost leadership before the command was committed"));
            }
        }
    }

    @Override
    public void close() {
        isClosed = true;

        for (Request request : requests) {
            request.future.completeExceptionally(
                    new OutcomeUnknownException(
                            "the node closed before the command was committed"));
        }
    }
}
