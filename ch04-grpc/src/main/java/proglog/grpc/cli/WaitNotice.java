package proglog.grpc.cli;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntSupplier;
import proglog.Deadline;
import proglog.text.VisibleText;

/// Says on standard error what a command waits for, once the wait takes a while:
///
/// ```text
/// proglog: waiting for the creation of 'wide' (7 s): 130 of 250 partitions have a leader
/// ```
///
/// The command's thread calls the static methods to say what it waits for, and another thread
/// prints. Outside of [#during], and in other threads, those methods do nothing.
public final class WaitNotice {

    private static final ScopedValue<WaitNotice> CURRENT = ScopedValue.newInstance();
    private static final Duration DELAY = Duration.ofMillis(2250); // and the JVM's start
    private static final int DELAYS_TO_CONNECT = 3;

    /// @param isIdle whether nothing is expected, so that only a lost connection is worth a notice
    private record Wait(String what, boolean isIdle, long sinceNanos) {}

    private final PrintWriter err;
    private final Duration delay;
    private volatile Optional<Wait> wait; // written by the command, as the next four
    private volatile Function<Deadline, String> state = _ -> "";
    private volatile Optional<ManagedChannel> channel = Optional.empty();
    private volatile String address = "";
    private volatile boolean isOver;

    private WaitNotice(PrintWriter err, Duration delay) {
        this.err = err;
        this.delay = delay;
        // The start of the program counts towards its first wait.
        this.wait = Optional.of(new Wait("", false, System.nanoTime()));
    }

    /// Runs the `command` of this process, with notices unless `PROGLOG_QUIET` is set.
    public static int during(IntSupplier command) {
        return Objects.requireNonNullElse(System.getenv("PROGLOG_QUIET"), "").isEmpty()
                ? during(new PrintWriter(System.err, true, System.err.charset()), DELAY, command)
                : command.getAsInt();
    }

    /// Runs `command`, with a notice on `err` about each wait that lasts for `delay`.
    public static int during(PrintWriter err, Duration delay, IntSupplier command) {
        WaitNotice notice = new WaitNotice(err, delay);
        Thread watch = Thread.ofPlatform().daemon().name("wait-notice").start(notice::watch);
        try {
            return ScopedValue.where(CURRENT, notice).call(command::getAsInt);
        } finally {
            notice.close();
            watch.interrupt();
        }
    }

    /// The command waits for `what` from now on. If it was waiting already, that time counts too.
    public static void waitFor(String what) {
        if (CURRENT.isBound()) {
            WaitNotice notice = CURRENT.get();
            long since =
                    notice.wait
                            .filter(before -> !before.isIdle())
                            .map(Wait::sinceNanos)
                            .orElseGet(System::nanoTime);
            notice.wait = Optional.of(new Wait(what, false, since));
        }
    }

    /// The command waits for a response from `address`, to which `channel` leads.
    public static void waitFor(String address, ManagedChannel channel) {
        if (CURRENT.isBound()) {
            CURRENT.get().address = address;
            CURRENT.get().channel = Optional.of(channel);
        }
        waitFor("a response from " + address);
    }

    /// The command waits for `what`, which may never come. Only a lost connection gets a notice.
    public static void idleUntil(String what) {
        if (CURRENT.isBound()) {
            CURRENT.get().wait = Optional.of(new Wait(what, true, System.nanoTime()));
        }
    }

    /// Ends the wait. A command calls this before it may block on its input or output.
    public static void end() {
        if (CURRENT.isBound() && CURRENT.get().wait.isPresent()) { // called for each record
            CURRENT.get().wait = Optional.empty();
        }
    }

    /// Each further notice ends with the result of `state`, which says why the wait lasts or how
    /// far the work is, or is empty. Another thread calls `state`, with the deadline of its result.
    public static void explainBy(Function<Deadline, String> state) {
        if (CURRENT.isBound()) {
            CURRENT.get().state = state;
        }
    }

    private void watch() {
        Duration tick = delay.dividedBy(25);
        long connectedNanos = System.nanoTime();
        long connectingNanos = connectedNanos;
        while (!isOver) {
            LockSupport.parkNanos(tick.toNanos());
            connectedNanos = isConnected() ? System.nanoTime() : connectedNanos;
            connectingNanos = isConnecting() ? System.nanoTime() : connectingNanos;
            Optional<Wait> now = wait.filter(one -> !one.what().isEmpty());
            if (now.isPresent()) {
                long since = now.get().sinceNanos();
                since = now.get().isIdle() && connectedNanos - since > 0 ? connectedNanos : since;
                if (isDue(System.nanoTime() - since, System.nanoTime() - connectingNanos)) {
                    report(now.get(), since, tick);
                }
            }
        }
    }

    // A slow machine needs longer than the delay just to start the program and shake hands, and
    // nothing is wrong then. The last fifth of the delay is for finding the reason.
    private boolean isDue(long waitedNanos, long sinceConnectingNanos) {
        return Math.min(waitedNanos, sinceConnectingNanos) >= delay.toNanos() / 5 * 4
                || waitedNanos >= delay.toNanos() * DELAYS_TO_CONNECT;
    }

    // Checks the state every two delays while `first` lasts. An unchanged notice is rarer.
    private void report(Wait first, long sinceNanos, Duration tick) {
        BooleanSupplier hasEnded = () -> lasting(first).isEmpty();
        Deadline next = Deadline.after(delay.dividedBy(5));
        String why = why(next);
        Deadline repeat = Deadline.never();
        String said = "";
        while (!next.poll(tick, hasEnded)) {
            // A server that is busy with the command's work also responds late to this question.
            why = said.isEmpty() ? why : why(Deadline.after(delay.multipliedBy(4)));
            String text = lasting(first).map(Wait::what).orElse("") + why;
            if (!text.equals(said) || repeat.hasPassed()) {
                print(first, sinceNanos, why);
                repeat = Deadline.after(delay.multipliedBy(12));
            }
            next = Deadline.after(said.isEmpty() && why.isEmpty() ? tick : delay.multipliedBy(2));
            said = text;
        }
    }

    private String why(Deadline deadline) {
        String found = state.apply(deadline);
        if (!found.isEmpty() || isConnected()) {
            return found;
        }
        return channel.orElseThrow().getState(false) == ConnectivityState.TRANSIENT_FAILURE
                ? "there is no connection to " + address
                : "still connecting";
    }

    // The present wait, if it continues `first`.
    private Optional<Wait> lasting(Wait first) {
        return wait.filter(now ->
                !isOver
                        && now.sinceNanos() == first.sinceNanos()
                        && !(now.isIdle() && isConnected()));
    }

    private boolean isConnected() {
        return channel.filter(one -> one.getState(false) != ConnectivityState.READY).isEmpty();
    }

    private boolean isConnecting() {
        return channel.map(one -> one.getState(false))
                .filter(now -> now == ConnectivityState.CONNECTING || now == ConnectivityState.IDLE)
                .isPresent();
    }

    private synchronized void print(Wait first, long sinceNanos, String why) {
        long seconds = Math.round((System.nanoTime() - sinceNanos) / 1e9);
        lasting(first)
                .ifPresent(now -> {
                    StatusLine.onStandardError(err).close(); // a progress bar may be on the line
                    err.println(
                            VisibleText.line(
                                    "proglog: waiting for %s (%s s)%s"
                                            .formatted(
                                                    now.what(),
                                                    seconds,
                                                    why.isEmpty() ? "" : ": " + why)));
                    err.flush();
                });
    }

    private synchronized void close() {
        isOver = true;
    }
}
