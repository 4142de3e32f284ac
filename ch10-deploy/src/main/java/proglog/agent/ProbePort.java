package proglog.agent;

import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import proglog.observability.Health;
import proglog.observability.HealthReport;

/// Serves `grpc.health.v1` in plaintext, and nothing else: Kubernetes' probes cannot show a
/// certificate.
///
/// The service `live` reports whether the process is alive; `ready`, and the empty name, whether it
/// should get requests. Thread-safe.
final class ProbePort implements AutoCloseable {

    private static final int MAX_BYTES = 4 * 1024;
    private static final int MAX_CALLS = 8;
    private static final int MAX_RESETS = 100; // per second

    private final Server server;
    private final ExecutorService threads;

    private ProbePort(Server server, ExecutorService threads) {
        this.server = server;
        this.threads = threads;
    }

    /// Serves the current state of `health` on `address`.
    static ProbePort start(InetSocketAddress address, Health health) throws IOException {
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        Server server =
                NettyServerBuilder.forAddress(address, InsecureServerCredentials.create())
                        .executor(threads)
                        .addService(new HealthService(health))
                        .maxInboundMessageSize(MAX_BYTES)
                        .maxInboundMetadataSize(MAX_BYTES)
                        .maxConcurrentCallsPerConnection(MAX_CALLS)
                        .maxConnectionAge(1, TimeUnit.MINUTES)
                        .maxConnectionAgeGrace(10, TimeUnit.SECONDS)
                        .handshakeTimeout(10, TimeUnit.SECONDS)
                        .maxRstFramesPerWindow(MAX_RESETS, 1)
                        .build();
        ProbePort port = new ProbePort(server, threads);
        try {
            server.start();
            return port;
        } catch (IOException failure) {
            port.close();
            throw failure;
        }
    }

    private static final class HealthService extends HealthGrpc.HealthImplBase {

        private final Health health;

        HealthService(Health health) {
            this.health = health;
        }

        @Override
        public void check(
                HealthCheckRequest request, StreamObserver<HealthCheckResponse> observer) {
            switch (request.getService()) {
                case "", "ready" -> respond(health.ready(), observer);
                case "live" -> respond(health.live(), observer);
                default ->
                        observer.onError(
                                Status.NOT_FOUND
                                        .withDescription("the services are live and ready")
                                        .asException());
            }
        }

        private static void respond(
                HealthReport report, StreamObserver<HealthCheckResponse> observer) {
            ServingStatus status =
                    report.holds() ? ServingStatus.SERVING : ServingStatus.NOT_SERVING;
            observer.onNext(HealthCheckResponse.newBuilder().setStatus(status).build());
            observer.onCompleted();
        }
    }

    /// The address, with the actual port if 0 was requested.
    InetSocketAddress address() {
        return (InetSocketAddress) server.getListenSockets().getFirst();
    }

    /// Stops responding. Closing again does nothing.
    @Override
    public void close() {
        server.shutdownNow();
        threads.close();
    }
}
