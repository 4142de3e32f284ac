package proglog.bench.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import proglog.bench.AskedProcess;
import proglog.bench.Await;
import proglog.bench.BenchProcess;
import proglog.bench.Ports;
import proglog.bench.rpc.LoopbackTls;

/// Three [BareNode]s: what the engine does without a log, without clients, without their TLS. For
/// one thread only.
final class BareEngine implements AutoCloseable {

    /// What a node can be asked.
    enum Question {
        /// Whether it leads: 1, or 0.
        LEADS,
        /// How many commands a second: bytes, how many in flight, milliseconds.
        RATE,
        /// The same with callers that wait: bytes, how many of them, milliseconds.
        CALLED_RATE,
        /// How long one takes, p50 and p99 in microseconds: bytes, how many of them.
        MICROS
    }

    private final List<AskedProcess> nodes;

    private BareEngine(List<AskedProcess> nodes) {
        this.nodes = nodes;
    }

    /// Starts them in a new `directory` with more flags for Java; returns when one leads.
    static BareEngine start(Path directory, List<String> flags)
            throws IOException, InterruptedException {
        Files.createDirectories(directory);
        Path certificates = directory.resolve("certs");
        LoopbackTls.create(certificates).close();
        List<Ports> ports = Ports.free(BenchCluster.NODES);
        BareEngine engine = new BareEngine(new ArrayList<>());
        try {
            for (int number = 0; number < BenchCluster.NODES; number++) {
                engine.nodes.add(node(directory, flags, certificates, ports, number));
            }
            var _ = engine.leader();
            return engine;
        } catch (IOException | InterruptedException | RuntimeException e) {
            engine.close();
            throw e;
        }
    }

    private static AskedProcess node(
            Path directory, List<String> flags, Path certificates, List<Ports> ports, int number)
            throws IOException {
        List<String> arguments = new ArrayList<>();
        arguments.add(String.valueOf(number));
        arguments.add(directory.resolve("node-" + number).toString());
        arguments.add(certificates.toString());
        ports.forEach(each -> arguments.add(String.valueOf(each.raft())));
        List<String> allFlags = new ArrayList<>(BenchProcess.FLAGS);
        allFlags.addAll(flags);
        return AskedProcess.start(allFlags, BareNode.class, arguments);
    }

    private AskedProcess leader() throws IOException, InterruptedException {
        List<AskedProcess> found = new ArrayList<>();
        Await.until(
                "leader of the bare engine",
                BenchNode.TIMEOUT,
                () -> {
                    for (AskedProcess node : nodes) {
                        if (node.ask(Question.LEADS).equals("1")) {
                            found.add(node);
                            return true;
                        }
                    }
                    return false;
                });
        return found.getFirst();
    }

    /// Commands of so many bytes, so many in flight: how many a second.
    double rate(int bytes, int inFlight, Duration duration)
            throws IOException, InterruptedException {
        return Double.parseDouble(
                leader().ask(Question.RATE, bytes, inFlight, duration.toMillis()));
    }

    /// Commands of so many bytes by so many callers that wait for each: how many a second.
    double calledRate(int bytes, int callers, Duration duration)
            throws IOException, InterruptedException {
        return Double.parseDouble(
                leader().ask(Question.CALLED_RATE, bytes, callers, duration.toMillis()));
    }

    /// How long a command of so many bytes takes, in microseconds.
    Latency latency(int bytes, int count) throws IOException, InterruptedException {
        String[] parts = leader().ask(Question.MICROS, bytes, count).split(" ", -1);
        return new Latency(Double.parseDouble(parts[0]), Double.parseDouble(parts[1]));
    }

    @Override
    public void close() {
        nodes.forEach(AskedProcess::close);
    }
}
