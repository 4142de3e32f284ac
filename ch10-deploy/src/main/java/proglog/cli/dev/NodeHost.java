package proglog.cli.dev;

import static java.util.stream.Collectors.partitioningBy;
import static java.util.stream.Collectors.toMap;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import proglog.cli.dev.DevSettings.Listener;
import proglog.grpc.Parts;
import proglog.security.MutualTls;
import proglog.storage.UnsyncedDirectory;

/// Runs any number of development nodes side by side, for the brokers of `proglog-kafka-test`. They
/// share the process's server log and one certificate. Thread-safe.
public final class NodeHost {

    private final CompletableFuture<MutualTls> peer;

    private NodeHost(CompletableFuture<MutualTls> peer) {
        this.peer = peer;
    }

    /// Makes this process a host. Nothing in `directory` is synced from now on.
    public static NodeHost open(Path directory) {
        System.setProperty("PROGLOG_LOG_LEVEL", "WARN");
        var _ = UnsyncedDirectory.open(directory);
        var host =
                new NodeHost(CompletableFuture.supplyAsync(new DevCertificates(directory)::make));
        DevCommand.logAllFailures();
        return host;
    }

    /// Starts a node on `data`, and returns when it serves.
    ///
    /// @param settings by Kafka's names, or as the variables of its images
    /// @param ports the [HostedNode#ports] of the former node on `data`; none for a new one
    /// @throws IllegalArgumentException if a setting is rejected
    public HostedNode start(Path data, Map<String, String> settings, List<Integer> ports)
            throws IOException {
        Map<Boolean, Map<String, String>> byForm =
                settings.entrySet().stream()
                        .collect(
                                partitioningBy(
                                        one -> KafkaVariables.isOne(one.getKey()),
                                        toMap(Map.Entry::getKey, Map.Entry::getValue)));
        var variables = new KafkaVariables(byForm.getOrDefault(true, Map.of()));
        DevSettings kafka =
                variables
                        .settings()
                        .with(new DevSettings(byForm.getOrDefault(false, Map.of()), Map.of()));
        if (kafka.logDirectory().isPresent()) {
            throw new IllegalArgumentException(
                    "log.dirs and log.dir are rejected: a test broker deletes its data when it is"
                            + " closed; remove them, or run proglog dev --data-dir");
        }
        DevAddresses addresses = DevAddresses.of("localhost", false);
        DevPlan plan =
                new DevPlan(
                        kafka.flags(),
                        Map.of(),
                        variables.clusterId().orElse(DevPlan.CLUSTER_ID),
                        addresses,
                        listeners(kafka, ports),
                        0,
                        true);
        plan.requireFree("listeners");

        Parts parts = new Parts();
        try {
            var running = plan.start(Files.createDirectories(data), peer, parts);
            return new HostedNode(running, addresses, kafka.warnings(), parts);
        } catch (IOException | RuntimeException failure) {
            parts.close();
            throw failure;
        }
    }

    private static List<Listener> listeners(DevSettings kafka, List<Integer> ports) {
        List<Listener> named = kafka.listeners();
        List<Listener> all = named.isEmpty() ? List.of(new Listener(0, Optional.empty())) : named;
        return ports.isEmpty()
                ? all
                : IntStream.range(0, all.size())
                        .mapToObj(i -> all.get(i).on(ports.get(i)))
                        .toList();
    }
}
