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
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import proglog.cli.dev.DevSettings.Listener;
import proglog.grpc.Parts;
import proglog.kafka.faults.DrawPlan;
import proglog.kafka.faults.FaultConfig;
import proglog.security.MutualTls;
import proglog.storage.UnsyncedDirectory;

/// Runs any number of development nodes side by side, for the brokers of `proglog-kafka-test`. They
/// share the process's server log and one certificate. Thread-safe.
public final class NodeHost {

    private final CompletableFuture<MutualTls> peer;
    private final String ownClients;
    private final BiConsumer<String, String> strikes;
    private final long seed = DrawPlan.anySeed();

    private NodeHost(
            CompletableFuture<MutualTls> peer,
            String ownClients,
            BiConsumer<String, String> strikes) {
        this.peer = peer;
        this.ownClients = ownClients;
        this.strikes = strikes;
    }

    /// Makes this process a host. Nothing in `directory` is synced from now on.
    ///
    /// @param ownClients the beginning of the client ids that no fault touches
    /// @param strikes gets each fault that strikes a node, and what that means
    public static NodeHost open(
            Path directory, String ownClients, BiConsumer<String, String> strikes) {
        System.setProperty("PROGLOG_LOG_LEVEL", "WARN");
        var _ = UnsyncedDirectory.open(directory);
        var host =
                new NodeHost(
                        CompletableFuture.supplyAsync(new DevCertificates(directory)::make),
                        ownClients,
                        strikes);
        DevCommand.logAllFailures();
        return host;
    }

    /// Starts a node on `data`, and returns when it serves.
    ///
    /// @param settings by Kafka's names, or as the variables of its images
    /// @param ports the [HostedNode#ports] of the former node on `data`; none for a new one
    /// @param faults like `dev --faults`; without a seed, all nodes of this host have the same one
    /// @throws IllegalArgumentException if a setting is rejected
    public HostedNode start(
            Path data, Map<String, String> settings, List<Integer> ports, String faults)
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
        Optional<DrawPlan> drawn = DrawPlan.parse(faults, seed);
        DevPlan plan =
                new DevPlan(
                        kafka.flags(),
                        Map.of(),
                        variables.clusterId().orElse(DevPlan.CLUSTER_ID),
                        addresses,
                        listeners(kafka, ports),
                        new FaultConfig(
                                drawn,
                                clientId -> clientId.startsWith(ownClients),
                                strike -> strikes.accept(strike.what(), strike.meaning())),
                        0,
                        true);
        plan.requireFree("listeners");

        Parts parts = new Parts();
        try {
            var running = plan.start(Files.createDirectories(data), peer, parts);
            return new HostedNode(running, addresses, kafka.warnings(), drawn, parts);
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
