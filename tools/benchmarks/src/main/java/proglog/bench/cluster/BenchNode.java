package proglog.bench.cluster;

import io.grpc.ChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import proglog.CommitLogException;
import proglog.bench.BenchProcess;
import proglog.bench.ServerEndedException;
import proglog.bench.rpc.Channels;
import proglog.bench.rpc.StreamLoad;
import proglog.grpc.RemoteLog;
import proglog.v1.GetServersRequest;
import proglog.v1.LogGrpc;
import proglog.v1.ProduceRequest;

/// A node of the measured cluster: a process, and a channel to it. For one thread only, the channel
/// for many.
public final class BenchNode implements AutoCloseable {

    static final Duration TIMEOUT = Duration.ofMinutes(3);

    private static final int FILL_IN_FLIGHT = 32;

    private final String name;
    private final List<String> command;
    private final File output;
    private final InetSocketAddress address;
    private final ChannelCredentials client;
    private BenchProcess process;
    private ManagedChannel channel;

    private BenchNode(
            String name,
            List<String> command,
            File output,
            InetSocketAddress address,
            ChannelCredentials client,
            BenchProcess process,
            ManagedChannel channel) {
        this.name = name;
        this.command = command;
        this.output = output;
        this.address = address;
        this.client = client;
        this.process = process;
        this.channel = channel;
    }

    /// Starts a node whose data and log file are in a new `directory`.
    static BenchNode start(
            String name, List<String> command, Path directory, int port, ChannelCredentials client)
            throws IOException {
        File output = Files.createDirectories(directory).resolve("output").toFile();
        InetSocketAddress address = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port);
        return new BenchNode(
                name,
                command,
                output,
                address,
                client,
                BenchProcess.start(output, command),
                Channels.open(address, client));
    }

    /// Restarts the node after [#kill] or [#stop].
    public void restart() throws IOException {
        process = BenchProcess.start(output, command);
        channel = Channels.open(address, client);
    }

    String name() {
        return name;
    }

    int port() {
        return address.getPort();
    }

    /// A channel to its log service.
    ManagedChannel channel() {
        return channel;
    }

    public BenchProcess process() {
        return process;
    }

    /// Appends `batch` repeatedly until the values have `bytes` in all.
    void fill(ProduceRequest batch, long bytes) throws IOException, InterruptedException {
        long each = batch.getValuesList().stream().mapToLong(value -> value.size()).sum();
        StreamLoad.send(
                channel,
                LogGrpc.getProduceStreamMethod(),
                batch,
                FILL_IN_FLIGHT,
                Math.ceilDiv(bytes, each));
    }

    /// Whether it accepts calls and knows the leader.
    boolean isReady() throws IOException {
        requireAlive();
        try {
            reconnect();
            return HealthGrpc.newBlockingStub(channel)
                            .withDeadlineAfter(1, TimeUnit.SECONDS)
                            .check(HealthCheckRequest.getDefaultInstance())
                            .getStatus()
                    == ServingStatus.SERVING;
        } catch (StatusRuntimeException _) {
            return false;
        }
    }

    /// Whether it reports itself as the leader.
    boolean leads() throws IOException {
        requireAlive();
        try {
            reconnect();
            return LogGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(1, TimeUnit.SECONDS)
                    .getServers(GetServersRequest.getDefaultInstance())
                    .getServersList()
                    .stream()
                    .anyMatch(server -> server.getIsLeader() && server.getId().equals(name));
        } catch (StatusRuntimeException _) {
            return false;
        }
    }

    /// The number of servers it knows.
    int servers() {
        try {
            reconnect();
            return LogGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(1, TimeUnit.SECONDS)
                    .getServers(GetServersRequest.getDefaultInstance())
                    .getServersCount();
        } catch (StatusRuntimeException _) {
            return 0;
        }
    }

    /// The offset of its next record; 0 if it does not answer.
    long next() {
        try {
            reconnect();
            return new RemoteLog(channel).offsets().next();
        } catch (CommitLogException _) {
            return 0;
        }
    }

    // Otherwise gRPC would increase its backoff.
    private void reconnect() {
        channel.resetConnectBackoff();
    }

    private void requireAlive() throws IOException {
        if (!process.isAlive()) {
            throw ServerEndedException.of(name, output.toPath());
        }
    }

    public void kill() {
        process.kill();
        channel.shutdownNow();
    }

    void stop() throws InterruptedException {
        channel.shutdownNow();
        process.stop();
    }

    @Override
    public void close() {
        kill();
    }
}
