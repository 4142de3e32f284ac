package proglog.kafka.network;

import static com.google.common.base.Preconditions.checkState;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.ApiError;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.Deadline;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.InjectedError;
import proglog.kafka.protocol.KafkaErrors;
import proglog.kafka.protocol.Limits;
import proglog.kafka.protocol.Request;
import proglog.kafka.protocol.RequestKind;
import proglog.kafka.protocol.Wire;
import proglog.limits.ConnectionSlots;
import proglog.text.VisibleText;

/// Handles the requests of one client in order, on its own virtual thread. Only that thread calls
/// this class, except that the event loop delivers the requests.
///
/// An [overlapping][RequestKind#OVERLAPPING] request starts while earlier ones still wait, and
/// their remaining work is queued as steps, which run in order. Any other request waits until that
/// queue is empty. Work that must not wait for its turn is in the handler's [EarlySteps]. Steps
/// hold memory, so every wait runs the steps that are due, and a step must not call the waiting
/// methods of this class.
public final class Connection implements FrameReader.Receiver {

    private static final Logger logger = LoggerFactory.getLogger(Connection.class);
    private static final Duration POLL_PERIOD = Duration.ofMillis(50);

    private final Client client;
    private final Channel channel;
    private Caller caller;
    private final ConnectionSlots.Slot slot;
    private final RequestHandler apis;
    private final Thread thread =
            Thread.ofVirtual()
                    .name("kafka-client")
                    .unstarted(() -> KafkaErrors.reportTo(this::report, this::run));
    private final Queue<Frame> frames = new ConcurrentLinkedQueue<>(); // the first is being handled
    private final Deque<Step> steps = new ArrayDeque<>();
    private final Executor guard = this::guarded;
    private EarlySteps early = EarlySteps.NONE;
    private volatile boolean hasEnded; // set once, by the event loop
    private final AtomicBoolean isWoken = new AtomicBoolean();
    private final Alarm alarm = new Alarm(this::wake);
    private boolean hasFailed;
    private String handled = "first"; // names the latest request in the server log
    private CompletableFuture<?> written =
            CompletableFuture.completedFuture(null); // the last response

    private record Frame(ByteBuf bytes, MemoryPool.Share share, Runnable done) {}

    /// @param isDue completes when `finish` can run without blocking
    private record Step(CompletableFuture<?> isDue, Runnable finish) {}

    private Connection(
            Client client, Caller caller, ConnectionSlots.Slot slot, RequestHandler apis) {
        this.client = client;
        this.channel = client.channel();
        this.caller = caller;
        this.slot = slot;
        this.apis = apis;
    }

    public static Connection start(
            Client client, Caller caller, ConnectionSlots.Slot slot, RequestHandler apis) {
        client.identify(VisibleText.brief(caller.principal()));
        Connection connection = new Connection(client, caller, slot, apis);
        client.channel().closeFuture().addListener(_ -> connection.wake());
        connection.thread.start();
        return connection;
    }

    @Override
    public void receive(ByteBuf request, MemoryPool.Share share, Runnable done) {
        slot.use(client.principal());
        frames.add(new Frame(request, share, done));
        wake();
    }

    @Override
    public void end() {
        hasEnded = true;
        wake();
    }

    /// Makes the current wait check its condition again. Any thread may call this method.
    public void wake() {
        isWoken.set(true);
        LockSupport.unpark(thread);
    }

    // Any call may consume a wake-up, so the loop checks every condition before it parks.
    private void run() {
        while (true) {
            boolean isLast = hasEnded;
            if (isStepDue()) {
                finishStep();
            } else if (!frames.isEmpty()) {
                begin(frames.element());
            } else if (isLast && steps.isEmpty()) {
                return;
            } else {
                LockSupport.park();
            }
        }
    }

    private void begin(Frame frame) {
        guarded(() -> parse(frame.bytes()).ifPresent(this::handle));
        frames.remove().share().close();
        later(frame.done());
    }

    // Empty once the connection has failed.
    private Optional<Request> parse(ByteBuf frame) {
        try {
            if (!hasFailed && !channel.isWritable()) {
                var _ = written.thenRun(this::wake);
                awaitOrCutOff(
                        written::isDone,
                        Deadline.after(Limits.IDLE),
                        "for the client to read its responses");
            }
            return hasFailed ? Optional.empty() : Optional.of(Wire.read(frame));
        } finally {
            frame.release();
        }
    }

    private void handle(Request request) {
        if (RequestKind.of(request.api().id) == RequestKind.EXCLUSIVE) {
            awaitOrCutOff(steps::isEmpty, Deadline.never(), "for its earlier appends");
            if (hasFailed || !channel.isActive()) {
                return;
            }
        }
        handled = request.api().name;
        apis.handle(request, this);
    }

    private void report(ApiError error) {
        client.report(
                "rejecting the %s request".formatted(handled),
                "%s: %s".formatted(error.error(), error.messageWithFallback()));
    }

    // Not even an Error may end the thread, which holds memory that other clients wait for.
    private void guarded(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException | Error failure) {
            if (!hasFailed) { // log it even after a disconnect: acks=0 hides the loss
                client.report("closing the connection", KafkaErrors.reason(failure));
                logger.debug("the request failed with this exception", failure);
            }
            hasFailed = true;
            after(written, this::hangUp);
        }
    }

    private void hangUp() {
        var _ = channel.close();
    }

    public Caller caller() {
        return caller;
    }

    /// Runs `work`, whose handler meets `error`.
    public void injecting(InjectedError error, Runnable work) {
        Caller plain = caller;
        caller = plain.with(error);
        try {
            work.run();
        } finally {
            caller = plain;
        }
    }

    public Client client() {
        return client;
    }

    /// Views of the requests that have arrived behind the present one, valid until that returns.
    public List<ByteBuf> behind() {
        return frames.stream().skip(1).map(frame -> frame.bytes().slice()).toList();
    }

    /// Runs `finish` after all earlier steps.
    public void later(Runnable finish) {
        steps.add(new Step(CompletableFuture.completedFuture(null), finish));
    }

    /// Runs `finish` after all earlier steps, once `isDue` is complete.
    public void after(CompletableFuture<?> isDue, Runnable finish) {
        steps.add(new Step(isDue, finish));
        var _ = isDue.whenComplete((_, _) -> wake());
    }

    /// Holds back all later steps until one of the [EarlySteps] completes `finished`. That happens
    /// on the connection's thread, which therefore needs no wake-up.
    public void holdUntil(CompletableFuture<?> finished) {
        steps.add(new Step(finished, () -> {}));
    }

    /// From now on, also runs `work` whenever it is due. A connection takes only one.
    public void attach(EarlySteps work) {
        checkState(early.equals(EarlySteps.NONE), "the connection already has early steps");
        early = work;
    }

    private boolean isFirstDue() {
        return !steps.isEmpty() && steps.element().isDue().isDone();
    }

    private boolean isStepDue() {
        return early.isDue() || isFirstDue();
    }

    private void finishStep() {
        if (early.isDue()) {
            early.finishDue(guard);
        } else {
            while (isFirstDue()) {
                guarded(steps.remove().finish());
            }
        }
        if (steps.isEmpty()) {
            early.idle();
        }
    }

    private boolean waitFor(BooleanSupplier condition, Deadline deadline) {
        while (!condition.getAsBoolean()) {
            if (isStepDue()) {
                finishStep();
            } else if (deadline.hasPassed()) {
                return false;
            } else if (!isWoken.getAndSet(false)) { // the condition may have used up the permit
                alarm.park(deadline);
            }
        }
        return true;
    }

    /// Waits for a resource that other connections hold, until `isTaken` returns true. `check` runs
    /// periodically, and may end the wait with an exception.
    private void acquire(BooleanSupplier isTaken, Runnable check) {
        Deadline patience = Deadline.after(Limits.IDLE);
        for (Duration wait = Duration.ZERO;
                !waitFor(isTaken, patience.atMost(wait));
                wait = POLL_PERIOD) {
            check.run();
            if (!channel.isActive()) { // a client that wants no response may leave early
                patience = patience.atMost(Limits.PATIENCE);
            }
            if (patience.hasPassed()) {
                throw new IllegalStateException(
                        "the node is overloaded: a request has waited too long for memory; send"
                                + " less, or give the node more heap");
            }
        }
    }

    /// Waits until the empty `share` holds `bytes`, and returns it. A failure closes the share.
    public MemoryPool.Share take(MemoryPool.Share share, long bytes, Runnable check) {
        CompletableFuture<?> granted = share.ask(bytes);
        try {
            if (!granted.isDone()) {
                var _ = granted.thenRun(this::wake);
                acquire(granted::isDone, check);
            }
            return share;
        } catch (RuntimeException | Error failure) {
            share.close();
            throw failure;
        }
    }

    /// Waits until `condition` holds, `deadline` passes, the client disconnects, or other clients
    /// need the memory of this client's requests. Code that changes the condition must call
    /// [#wake].
    public void await(BooleanSupplier condition, Deadline deadline) {
        BooleanSupplier isOver = () -> condition.getAsBoolean() || !channel.isActive();
        if (waitFor(isOver, deadline.atMost(Limits.GRACE)) || deadline.hasPassed()) {
            return;
        }
        AtomicBoolean isRevoked = new AtomicBoolean();
        Runnable revoke =
                () -> {
                    isRevoked.set(true);
                    wake();
                };
        Set<MemoryPool.Share> stalled = new HashSet<>();
        try {
            var _ =
                    waitFor(
                            () -> {
                                frames.stream()
                                        .map(Frame::share)
                                        .filter(stalled::add)
                                        .forEach(share -> share.stall(revoke));
                                return isOver.getAsBoolean() || isRevoked.get();
                            },
                            deadline);
        } finally {
            stalled.forEach(MemoryPool.Share::resume);
        }
    }

    private void awaitOrCutOff(BooleanSupplier condition, Deadline deadline, String what) {
        await(condition, deadline);
        if (!condition.getAsBoolean() && channel.isActive()) {
            hasFailed = true;
            client.cutOff(
                    ("its requests have waited more than %s ms %s, while other clients wait for"
                                    + " memory; the client may retry, or give the node more heap")
                            .formatted(Limits.GRACE.toMillis(), what));
        }
    }

    /// Waits for the result of a rebalance, and closes the connection if the wait ends early.
    public <T> T await(CompletableFuture<T> result, Deadline deadline) {
        var _ = result.whenComplete((_, _) -> wake());
        awaitOrCutOff(result::isDone, deadline, "for a rebalance");
        if (!result.isDone()) {
            hasFailed = true; // logged already, or the client has left
            throw new IllegalStateException("the rebalance has not ended");
        }
        return result.join();
    }

    /// Sends `response`. Its bytes count against `share`, which is closed once they are written.
    public void respond(
            Request request, ApiMessage response, short version, MemoryPool.Share share) {
        ByteBuf frame;
        try {
            apis.responding(request, response);
            frame = Wire.write(request, response, version);
        } catch (RuntimeException | Error failure) {
            share.close();
            throw failure;
        }
        written = Transfer.send(frame, client, share);
    }
}
