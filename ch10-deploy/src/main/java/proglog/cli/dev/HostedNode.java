package proglog.cli.dev;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import proglog.cli.dev.DevSettings.Listener;
import proglog.grpc.Parts;
import proglog.kafka.faults.DrawPlan;

/// A development node that runs in a [NodeHost]. Thread-safe, except [#close].
public final class HostedNode implements AutoCloseable {

    private final DevPlan.Running running;
    private final DevAddresses addresses;
    private final List<String> warnings;
    private final Optional<DrawPlan> drawn;
    private final Parts parts;

    HostedNode(
            DevPlan.Running running,
            DevAddresses addresses,
            List<String> warnings,
            Optional<DrawPlan> drawn,
            Parts parts) {
        this.running = running;
        this.addresses = addresses;
        this.warnings = warnings;
        this.drawn = drawn;
        this.parts = parts;
    }

    /// The address that Kafka's clients are told.
    public String kafka() {
        return addresses.shown(running.listeners().getFirst()).toString();
    }

    /// The bound port of each of Kafka's listeners.
    public List<Integer> ports() {
        return running.listeners().stream().map(Listener::port).toList();
    }

    /// The URL of the console, and of the fault rules.
    public String console() {
        return "http://" + addresses.local(running.rpcPort() + DevPlan.ADMIN_OFFSET);
    }

    /// What is probably a mistake in the node's settings.
    public List<String> warnings() {
        return warnings;
    }

    /// The text that repeats the node's drawn faults; `none` without those.
    public String faults() {
        return drawn.map(DrawPlan::text).orElse("none");
    }

    /// Begins the draws again, with the numbers that the seed gives for `test`.
    public void beginTest(String test) {
        running.node().kafka().faults().orElseThrow().beginTest(test);
    }

    /// Draws nothing until the next test, and waits up to `timeout` for the records that a fault
    /// delivers again. Returns the groups that have processed those only now.
    public List<String> endTest(Duration timeout) {
        return running.node().kafka().faults().orElseThrow().endTest(timeout);
    }

    /// Completes with the reason when the node is out of service.
    public CompletableFuture<String> failure() {
        return running.node().failure();
    }

    /// How many connected clients with `clientId` have fetched from that partition.
    public long fetchers(String clientId, String topic, int partition) {
        return running.node().kafka().fetchers(clientId, topic, partition);
    }

    /// Stops the node, and keeps its data. The connections of Kafka's clients end first, with no
    /// response to their requests, as in a crash. Closing again does nothing.
    @Override
    public void close() {
        parts.close();
    }
}
