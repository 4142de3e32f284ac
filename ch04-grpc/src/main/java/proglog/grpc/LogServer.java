package proglog.grpc;

import io.grpc.BindableService;
import io.grpc.HandlerRegistry;
import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.ServerInterceptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerStreamTracer;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.ChannelzService;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.protobuf.services.ProtoReflectionService;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.HostPort;
import proglog.limits.RequestMemory;

/// A gRPC server: Netty reads and writes, and each call runs on a virtual thread. Thread-safe.
///
/// Besides the services it is given, it serves health, reflection and channelz.
public final class LogServer implements AutoCloseable {

    private static final Logger logger = LoggerFactory.getLogger(LogServer.class);

    private final Server server;
    private final EventLoopGroup loops;
    private final ConnectionLimiter connections;
    private final StreamDrainer drainer;
    private final HealthStatusManager health;
    private final List<String> services;
    private final Duration drainTime;
    private final String callers;
    private final AtomicBoolean closed = new AtomicBoolean();

    private LogServer(
            Server server,
            EventLoopGroup loops,
            ConnectionLimiter connections,
            StreamDrainer drainer,
            HealthStatusManager health,
            List<String> services,
            Duration drainTime,
            String callers) {
        this.server = server;
        this.loops = loops;
        this.connections = connections;
        this.drainer = drainer;
        this.health = health;
        this.services = services;
        this.drainTime = drainTime;
        this.callers = callers;
    }

    /// A builder of a server.
    public static Builder builder() {
        return new Builder();
    }

    /// Configures a [LogServer] and starts it. Not thread-safe.
    public static final class Builder {

        private ServerCredentials credentials = InsecureServerCredentials.create();
        private ServerLimits limits = ServerLimits.standard();
        private String callers = "clients";
        private RequestMemory memory = RequestMemory.ofProcess();
        private Optional<String> limited = Optional.empty(); // the only service with a memory limit
        private Predicate<String> isDirect = _ -> false; // by the full name of a method
        private final List<ServerInterceptor> interceptors = new ArrayList<>();
        private final List<ServerStreamTracer.Factory> tracers = new ArrayList<>();
        private final List<ServerServiceDefinition> services = new ArrayList<>();

        private Optional<HandlerRegistry> others = Optional.empty();
        private Supplier<NioServerSocketChannel> port = NioServerSocketChannel::new;

        private Builder() {}

        /// The server's certificate, and which clients it accepts. Default: plaintext, everyone.
        public Builder credentials(ServerCredentials credentials) {
            this.credentials = credentials;
            return this;
        }

        /// The limits on clients' resources. Default: [ServerLimits#standard()].
        public Builder limits(ServerLimits limits) {
            this.limits = limits;
            return this;
        }

        /// What the server log calls the callers, since a node has two servers. Default: `clients`.
        public Builder callers(String callers) {
            this.callers = callers;
            return this;
        }

        /// The memory that requests share. Default: [RequestMemory#ofProcess()].
        Builder memory(RequestMemory memory) {
            this.memory = memory;
            return this;
        }

        /// Applies the request memory limit only to `service`; by default it applies to all
        /// services. Use this for a server whose callers limit their other requests themselves.
        public Builder limitMemoryOf(String service) {
            limited = Optional.of(service);
            return this;
        }

        /// Handles the messages of `service`, or of the method with this full name, on the event
        /// loops that read them. The handlers must not block. Default: each call has a virtual
        /// thread.
        public Builder handleDirectly(String service) {
            isDirect = method -> method.equals(service) || method.startsWith(service + "/");
            return this;
        }

        /// Listens with a channel from `port`, which may divert connections of another protocol.
        public Builder listenWith(Supplier<NioServerSocketChannel> port) {
            this.port = port;
            return this;
        }

        /// Adds an interceptor for the calls of all services. The first that is added is the
        /// outermost.
        public Builder intercept(ServerInterceptor interceptor) {
            interceptors.add(interceptor);
            return this;
        }

        /// Adds the interceptor that rejects calls which are meant for another log. `logId` gives
        /// the id of the served log, or 0 while that id is unknown.
        public Builder identify(LongSupplier logId) {
            return intercept(new LogIdCheck(logId));
        }

        /// Gives each call a tracer of `tracers`, which sees the messages and bytes on the wire.
        public Builder measure(ServerStreamTracer.Factory tracers) {
            this.tracers.add(tracers);
            return this;
        }

        /// Adds a service.
        public Builder serve(BindableService service) {
            services.add(service.bindService());
            return this;
        }

        /// Falls back to `others` for methods that no service has. Those methods may change.
        public Builder serveAlso(HandlerRegistry others) {
            this.others = Optional.of(others);
            return this;
        }

        /// Starts the server on `address`, where port 0 means any free port.
        public LogServer start(InetSocketAddress address) throws IOException {
            TransportLog.turnOff();
            StreamDrainer drainer = new StreamDrainer();
            RequestTimeouts timeouts = new RequestTimeouts(limits.requestTime());
            HealthStatusManager health = new HealthStatusManager();
            EventLoopGroup loops =
                    new MultiThreadIoEventLoopGroup(
                            0, new DefaultThreadFactory("grpc-io"), NioIoHandler.newFactory());
            ConnectionLimiter connections = new ConnectionLimiter(limits);
            NettyServerBuilder builder = connections.install(netty(address, loops), limits, port);
            tracers.forEach(builder::addStreamTracerFactory);
            builder.addStreamTracerFactory(new CallMemory(memory, limited, connections));
            served(health).forEach(service -> builder.addService(LenientMarshaller.in(service)));
            others.map(LenientMarshaller::in).ifPresent(builder::fallbackHandlerRegistry);
            // Add the innermost interceptor first: gRPC calls them in reverse order.
            builder.intercept(new FailureTranslation());
            interceptors.reversed().forEach(builder::intercept);
            builder.intercept(timeouts);
            builder.intercept(drainer);
            timeouts.watch(loops.next());
            LogServer started =
                    new LogServer(
                            builder.build(),
                            loops,
                            connections,
                            drainer,
                            health,
                            names(),
                            limits.drainTime(),
                            callers);
            started.listen(address);
            return started;
        }

        // Many tools know only the older version of reflection.
        @SuppressWarnings("deprecation")
        private List<ServerServiceDefinition> served(HealthStatusManager health) {
            List<ServerServiceDefinition> all = new ArrayList<>(services);
            all.add(health.getHealthService().bindService());
            all.add(ProtoReflectionServiceV1.newInstance().bindService());
            all.add(ProtoReflectionService.newInstance().bindService());
            all.add(ChannelzService.newInstance(100).bindService());
            return all;
        }

        private List<String> names() {
            return services.stream()
                    .map(service -> service.getServiceDescriptor().getName())
                    .toList();
        }

        private NettyServerBuilder netty(InetSocketAddress address, EventLoopGroup loops) {
            CallThreads threads = new CallThreads(loops, isDirect);
            return NettyServerBuilder.forAddress(address, credentials)
                    .bossEventLoopGroup(loops)
                    .workerEventLoopGroup(loops)
                    .executor(threads)
                    .callExecutor(threads)
                    .maxInboundMessageSize(limits.messageBytes())
                    .maxInboundMetadataSize(limits.metadataBytes());
        }
    }

    private void listen(InetSocketAddress address) throws IOException {
        serving(true);
        try {
            server.start();
        } catch (IOException failure) {
            stopLoops();
            throw new IOException("cannot listen on " + HostPort.of(address), failure.getCause());
        }
        logger.info("serving gRPC on {} for {}", HostPort.of(address()), callers);
    }

    /// The address that the server listens on, with the actual port if 0 was requested.
    public InetSocketAddress address() {
        return (InetSocketAddress) server.getListenSockets().getFirst();
    }

    /// The used fraction of the limits on connections.
    public double connectionUsage() {
        return connections.usage();
    }

    /// Sets the status that `grpc.health.v1` reports. The initial status is `SERVING`.
    public void serving(boolean isServing) {
        ServingStatus status = isServing ? ServingStatus.SERVING : ServingStatus.NOT_SERVING;
        health.setStatus(HealthStatusManager.SERVICE_NAME_ALL_SERVICES, status);
        services.forEach(service -> health.setStatus(service, status));
    }

    /// Rejects new calls, ends the streams, completes the calls in flight, then stops. Closing
    /// again does nothing.
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            health.enterTerminalState();
            server.shutdown();
            drainer.drain();
            awaitCalls();
            drainer.endWrites(drainTime);
            stopLoops();
            logger.info("stopped");
        }
    }

    private void awaitCalls() {
        try {
            if (!server.awaitTermination(drainTime.toMillis(), TimeUnit.MILLISECONDS)) {
                logger.warn("some calls had not ended after {}; cancelling them", drainTime);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        server.shutdownNow();
    }

    private void stopLoops() {
        loops.shutdownGracefully(0, drainTime.toMillis(), TimeUnit.MILLISECONDS)
                .awaitUninterruptibly(drainTime.toMillis());
    }
}
