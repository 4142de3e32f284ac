package proglog.course.client;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.EquivalentAddressGroup;
import io.grpc.Grpc;
import io.grpc.LoadBalancer;
import io.grpc.LoadBalancerProvider;
import io.grpc.LoadBalancerRegistry;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import io.grpc.Status;
import io.grpc.SynchronizationContext;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessSocketAddress;
import java.io.ByteArrayInputStream;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Delayed;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import proglog.Deadline;
import proglog.v1.LogGrpc;
import proglog.v1.ProduceRequest;

/// A real gRPC channel with a given resolver and balancer. It notes what the resolver reports, and
/// where each call goes. For one thread at a time.
final class WatchedChannel implements AutoCloseable {

    static final String WAITS = "no server (it waits)";

    final ScriptedCluster cluster;
    final ManagedChannel channel;

    /// What the resolver has reported: `a, b leads, c`, or `an error`.
    final List<String> results = new CopyOnWriteArrayList<>();

    /// What the balancer has returned for the last result.
    volatile Status verdict = Status.OK;

    private final String name = "mylog" + UUID.randomUUID(); // gRPC's registries are global
    private final CompletableFuture<SynchronizationContext> context = new CompletableFuture<>();
    private final NameResolverProvider resolvers;
    private final LoadBalancerProvider balancers;
    private final ScheduledThreadPoolExecutor timers;

    /// @param hasTime whether timers run; without them, nothing happens but what a check does
    WatchedChannel(
            ScriptedCluster cluster,
            Function<NameResolver.Args, NameResolver> resolver,
            Function<LoadBalancer.Helper, LoadBalancer> balancer,
            boolean hasTime) {
        this.cluster = cluster;
        timers =
                new ScheduledThreadPoolExecutor(
                        1, hasTime ? Thread.ofVirtual().factory() : _ -> null);
        timers.setRemoveOnCancelPolicy(true);
        resolvers = new Providers.OfResolver(name, InProcessSocketAddress.class, resolver);
        balancers =
                new Providers.OfBalancer(
                        name,
                        helper -> {
                            context.complete(helper.getSynchronizationContext());
                            return watched(balancer.apply(helper));
                        });
        NameResolverRegistry.getDefaultRegistry().register(resolvers);
        LoadBalancerRegistry.getDefaultRegistry().register(balancers);
        channel =
                InProcessChannelBuilder.forTarget(name + ":///cluster")
                        .defaultLoadBalancingPolicy(name)
                        .scheduledExecutorService(timers)
                        .disableRetry()
                        .directExecutor()
                        .build();
    }

    static LoadBalancer roundRobin(LoadBalancer.Helper helper) {
        var provider = LoadBalancerRegistry.getDefaultRegistry().getProvider("round_robin");
        return Objects.requireNonNull(provider).newLoadBalancer(helper);
    }

    private LoadBalancer watched(LoadBalancer balancer) {
        return new LoadBalancer() {
            @Override
            public Status acceptResolvedAddresses(ResolvedAddresses resolved) {
                var servers = resolved.getAddresses().stream().map(WatchedChannel.this::text);
                results.add(String.join(", ", servers.sorted().toList()));
                verdict = balancer.acceptResolvedAddresses(resolved);
                return verdict;
            }

            @Override
            public void handleNameResolutionError(Status error) {
                results.add(
                        error.getCode() == Status.Code.UNAVAILABLE
                                ? "an error"
                                : error.getCode() + " instead of UNAVAILABLE");
                balancer.handleNameResolutionError(error);
            }

            @Override
            public void shutdown() {
                balancer.shutdown();
            }
        };
    }

    private String text(EquivalentAddressGroup server) {
        Boolean leads = server.getAttributes().get(ResolverConfig.IS_LEADER);
        return cluster.name(server.getAddresses())
                + (leads == null ? " without IS_LEADER" : leads ? " leads" : "");
    }

    /// Starts the resolver, in a thread that it may block, and waits for its first call.
    WatchedChannel resolving() {
        Thread.ofPlatform().daemon().start(() -> channel.getState(true));
        Deadline.after(Duration.ofSeconds(10))
                .poll(Duration.ofMillis(1), () -> cluster.calls("") > 0 || hasPanicked());
        if (cluster.calls("") == 0) {
            cluster.step("GetServers goes to " + start("GetServers").server()); // finds the cause
            throw cluster.story("The resolver asks no server.", "Call GetServers in start.", null);
        }
        return this;
    }

    private boolean hasPanicked() {
        return channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE;
    }

    /// Waits for some seconds, and longer on a busy machine.
    static boolean eventually(BooleanSupplier condition) {
        for (int i = 0; i < 1500 && !condition.getAsBoolean(); i++) {
            LockSupport.parkNanos(2_000_000);
        }
        return condition.getAsBoolean();
    }

    /// Waits until gRPC has run the tasks that are due, and those that they add.
    void settle() {
        var idle = context;
        for (int i = 0; i < 20; i++) {
            idle = idle.thenCompose(tasks -> CompletableFuture.supplyAsync(() -> tasks, tasks));
        }
        if (!eventually(idle::isDone)) {
            throw cluster.stall(
                    "The channel stalls: a method has not returned to the synchronization context.",
                    "Never wait for a server there. Use a future stub, or"
                            + " args.getOffloadExecutor().");
        }
    }

    String result() {
        return results.isEmpty() ? "nothing" : results.getLast();
    }

    void awaitResult(String expected, String advice) {
        boolean hasCome =
                eventually(() -> result().equals(expected) || (results.isEmpty() && hasPanicked()));
        String found = result();
        if (!hasCome || results.isEmpty()) {
            start("GetServers"); // finds the cause of a panic
            throw cluster.story(
                    "The resolver should report [%s], but reports [%s].".formatted(expected, found),
                    advice,
                    null);
        }
        settle();
    }

    /// How many timers wait for about an hour. gRPC has no such timer.
    long slowTimers() {
        return timers.getQueue().stream()
                .filter(timer -> ((Delayed) timer).getDelay(TimeUnit.MINUTES) > 45)
                .count();
    }

    /// Makes a call, and waits for its end unless the call waits for a server.
    Call<?, ?> call(String method) {
        Call<?, ?> call = start(method);
        eventually(() -> call.end.isDone() || call.server().equals(WAITS));
        return call;
    }

    /// Makes a call.
    Call<?, ?> start(String method) {
        return new Call<>(
                LogGrpc.getServiceDescriptor().getMethods().stream()
                        .filter(one -> method.equals(one.getBareMethodName()))
                        .findAny()
                        .orElseThrow());
    }

    /// The shutdown is only queued while another thread runs the synchronization context. Until
    /// then the resolver needs its timers and its servers, or gRPC logs their loss.
    @Override
    public void close() {
        channel.shutdownNow();
        eventually(channel::isTerminated);
        timers.shutdownNow();
        NameResolverRegistry.getDefaultRegistry().deregister(resolvers);
        LoadBalancerRegistry.getDefaultRegistry().deregister(balancers);
    }

    /// One call on the channel.
    final class Call<Q, A> extends ClientCall.Listener<A> {

        final CompletableFuture<Status.Code> end = new CompletableFuture<>();
        volatile @Nullable A response;
        private final ClientCall<Q, A> call;

        private Call(MethodDescriptor<Q, A> method) {
            var append = ProduceRequest.newBuilder().addValues(ByteString.copyFromUtf8("x"));
            boolean isAppend = "Produce".equals(method.getBareMethodName());
            byte[] request = isAppend ? append.build().toByteArray() : new byte[0];
            call = channel.newCall(method, CallOptions.DEFAULT);
            call.start(this, new Metadata());
            call.request(1);
            call.sendMessage(method.parseRequest(new ByteArrayInputStream(request)));
            call.halfClose();
        }

        /// The server that the picker has chosen, so far.
        String server() {
            SocketAddress address = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
            if (address != null) {
                return cluster.name(address);
            }
            return end.isDone() ? "no server (%s)".formatted(end.join()) : WAITS;
        }

        @Override
        public void onMessage(A message) {
            response = message;
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            if (status.getCause() instanceof RuntimeException readers) {
                cluster.thrown(readers); // gRPC has caught it, and fails every call
            }
            end.complete(status.getCode());
        }
    }
}
