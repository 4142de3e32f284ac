package proglog.torture;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import proglog.Deadline;

/// Asks every node for the brokers during an upgrade, and reports an id that changes. For one
/// thread only.
final class BrokerIdWatch implements AutoCloseable {

    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final short METADATA_VERSION = 9;

    private final TortureCluster cluster;
    private final SSLContext tls;
    private final RunFigures figures;
    private final ViolationLog violations;
    private final BrokerIds ids = new BrokerIds();
    private final Thread thread = Thread.ofVirtual().name("broker ids").unstarted(this::run);

    private BrokerIdWatch(
            TortureCluster cluster, SSLContext tls, RunFigures figures, ViolationLog violations) {
        this.cluster = cluster;
        this.tls = tls;
        this.figures = figures;
        this.violations = violations;
    }

    /// Asks all nodes once before it returns.
    static BrokerIdWatch start(TortureCluster cluster, RunFigures figures, ViolationLog violations)
            throws IOException {
        SSLContext tls = KafkaSocket.tls(KafkaClients.settings(cluster, "root"));
        BrokerIdWatch watch = new BrokerIdWatch(cluster, tls, figures, violations);
        watch.askAll("before");
        watch.thread.start();
        return watch;
    }

    private void run() {
        while (Deadline.never().pause(PAUSE)) {
            askAll("during");
        }
    }

    private void askAll(String when) {
        var request = new MetadataRequestData().setTopics(List.of());
        for (TortureNode node : cluster.voters()) {
            try (KafkaSocket socket = KafkaSocket.connect(node, tls)) {
                var told =
                        (MetadataResponse)
                                socket.call(new MetadataRequest(request, METADATA_VERSION));
                for (var broker : told.brokers()) {
                    ids.told(node.name(), broker.host(), broker.id());
                    figures.count("brokers' ids compared %s the upgrade".formatted(when));
                }
            } catch (IOException _) {
                // the node is restarting, or has no Kafka port in its version or in this run
            }
        }
    }

    /// Asks all nodes once more, and reports.
    @Override
    public void close() {
        thread.interrupt();
        askAll("after");
        ids.violations().forEach(violations::add);
    }
}
