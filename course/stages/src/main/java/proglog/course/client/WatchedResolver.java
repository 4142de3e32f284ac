package proglog.course.client;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.SynchronizationContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Delayed;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.function.BiFunction;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import proglog.Deadline;
import proglog.course.Story;

/// Stands in for gRPC's channel around the reader's resolver, and notes what the resolver does. Its
/// timers run in real time, and a check can make them fire early. For one thread at a time.
final class WatchedResolver extends Network {

    /// What a resolver does.
    sealed interface Event {}

    record Asked(String server, boolean hasItsDeadline, HeldCall<?, ?> call) implements Event {}

    /// @param text `a, b leads, c`, or `an error`
    record Reported(String text) implements Event {}

    /// What a check tells the resolver.
    record Settings(List<String> seeds, Duration timeout, Duration interval) {}

    final Queue<Event> events = new ConcurrentLinkedQueue<>();

    /// Whether the resolver has done something in a thread of its own, and so at a time of its own.
    volatile boolean hasThreads;

    private final CompletableFuture<Throwable> thrown = new CompletableFuture<>();
    private final SynchronizationContext context =
            new SynchronizationContext((_, failure) -> thrown.complete(failure));
    private final ScheduledThreadPoolExecutor timers =
            new ScheduledThreadPoolExecutor(1, Thread.ofVirtual().factory());
    private final Map<String, Long> lastAsked = new ConcurrentHashMap<>();
    private final long created = System.nanoTime();
    private volatile @Nullable Thread acting; // in which the check last called the resolver
    private volatile long actedAt;

    WatchedResolver(int size, boolean isOneHost) {
        super(size, isOneHost);
    }

    static String text(Network network, List<EquivalentAddressGroup> groups) {
        List<String> servers = new ArrayList<>();
        for (EquivalentAddressGroup group : groups) {
            Boolean leads = group.getAttributes().get(ResolverConfig.IS_LEADER);
            String role = leads == null ? " without IS_LEADER" : leads ? " leads" : "";
            servers.add(network.name(group.getAddresses()) + role);
        }
        return String.join(", ", servers.stream().sorted().toList());
    }

    private static String text(Status error) {
        Status.Code code = error.getCode();
        return code == Status.Code.UNAVAILABLE ? Tally.ERROR : code + " instead of UNAVAILABLE";
    }

    static Story blocked(Network network) {
        return network.stall(
                "The channel stalls: a method has not returned to the synchronization context.",
                "Never wait for a server there. Use a future stub, or args.getOffloadExecutor().");
    }

    /// Makes the resolver, and starts it.
    NameResolver start(
            Settings its, BiFunction<ResolverConfig, NameResolver.Args, NameResolver> resolvers) {
        long nanos = its.timeout().toNanos();
        var config =
                new ResolverConfig(
                        addresses(its.seeds()),
                        to -> connect(to, HeldCall.holding(call -> sent(name(to), call, nanos))),
                        this::socketAddress,
                        its.timeout(),
                        its.interval());
        var parser =
                new NameResolver.ServiceConfigParser() {
                    @Override
                    public NameResolver.ConfigOrError parseServiceConfig(Map<String, ?> raw) {
                        return NameResolver.ConfigOrError.fromConfig(raw);
                    }
                };
        var args = NameResolver.Args.newBuilder().setDefaultPort(443).setProxyDetector(_ -> null);
        args.setSynchronizationContext(context).setScheduledExecutorService(timers);
        args.setOffloadExecutor(Thread::startVirtualThread).setChannelLogger(Subchannels.SILENT);
        var resolver = resolvers.apply(config, args.setServiceConfigParser(parser).build());
        step(
                "the resolver starts with %s, a timeout of %s ms and an interval of %s ms"
                        .formatted(
                                its.seeds(), its.timeout().toMillis(), its.interval().toMillis()));
        inContext(() -> resolver.start(new Listener()));
        Deadline.after(DirectCalls.LIMIT) // for a timer that is due at once
                .poll(Duration.ofNanos(100_000), () -> timers(millis -> millis <= 0).isEmpty());
        return resolver;
    }

    private void sent(String server, HeldCall<?, ?> call, long timeoutNanos) {
        Long last = lastAsked.put(server, call.begun);
        long since = isActing() ? actedAt : last == null ? created : last;
        note(new Asked(server, call.endsBetween(since + timeoutNanos, timeoutNanos), call));
    }

    private boolean isActing() {
        return Thread.currentThread().equals(acting);
    }

    private void note(Event event) {
        if (!isActing()) {
            hasThreads = true;
        }
        events.add(event);
    }

    void inContext(Runnable task) {
        act(() -> context.execute(task));
    }

    /// Runs `action` in a thread that it may block, and waits until the context has run its tasks.
    void act(Runnable action) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        Runnable work =
                () -> {
                    action.run();
                    context.execute(() -> done.complete(true));
                };
        Thread thread = Thread.ofVirtual().unstarted(work);
        thread.setUncaughtExceptionHandler((_, failure) -> thrown.complete(failure));
        acting = thread;
        actedAt = System.nanoTime();
        thread.start();
        var end = done.completeOnTimeout(false, DirectCalls.LIMIT.toMillis(), MILLISECONDS);
        var _ = CompletableFuture.anyOf(end, thrown).join();
        requireNoFailure();
        if (!end.join()) {
            throw blocked(this);
        }
    }

    void requireNoFailure() {
        if (thrown.isDone()) {
            throw thrownBy("resolver", thrown.join());
        }
    }

    /// The timers that are set, and whose remaining milliseconds are like this. An executor that
    /// removes cancelled timers would not do: it queues one again that was cancelled after a run.
    List<Runnable> timers(LongPredicate millis) {
        return timers.getQueue().stream()
                .filter(timer -> !((Future<?>) timer).isCancelled() && millis.test(millis(timer)))
                .toList();
    }

    static long millis(Runnable timer) {
        return ((Delayed) timer).getDelay(MILLISECONDS);
    }

    /// A resolver with threads of its own may do a whole round in its timer.
    void fire(Runnable timer) {
        if (timers.remove(timer)) {
            act(hasThreads ? () -> Thread.startVirtualThread(timer) : timer);
        }
    }

    @Override
    public void close() {
        super.close();
        timers.shutdownNow();
    }

    private final class Listener extends NameResolver.Listener2 {

        @Override
        public void onResult(NameResolver.ResolutionResult result) {
            var groups = result.getAddressesOrError();
            if (groups.hasValue()) {
                note(new Reported(text(WatchedResolver.this, groups.getValue())));
            } else {
                onError(groups.getStatus());
            }
        }

        @Override
        public Status onResult2(NameResolver.ResolutionResult result) {
            context.throwIfNotInThisSynchronizationContext();
            onResult(result);
            return Status.OK;
        }

        @Override
        public void onError(Status error) {
            note(new Reported(text(error)));
        }
    }
}
