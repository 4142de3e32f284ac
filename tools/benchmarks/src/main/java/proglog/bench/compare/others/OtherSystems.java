package proglog.bench.compare.others;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import proglog.bench.ServerEndedException;
import proglog.bench.cluster.ServeCommand;

/// Starts the other systems, and records why some cannot take part. For one thread only.
public final class OtherSystems implements AutoCloseable {

    private static final String KAFKA_SYNC = "kafka-sync";
    private static final String KAFKA = "kafka";

    /// The name of another checkout's nodes when Kafka's client calls them.
    public static final String CHECKOUT_KAFKA = "checkout-kafka";

    /// The name of our nodes when Kafka's client calls them.
    public static final String OURS_KAFKA = "ours-kafka";

    /// The names of all systems.
    public static final List<String> NAMES = List.of(KAFKA_SYNC, KAFKA, OURS_KAFKA);

    private final ServerPrograms programs;
    private final Path directory;
    private final Encryption encryption;
    private final List<ComparedSystem> contenders = new ArrayList<>();
    private final Map<String, String> absent = new LinkedHashMap<>();
    private final List<KafkaCluster> kafka = new ArrayList<>(); // Kafka, and ours

    private OtherSystems(ServerPrograms programs, Path directory, Encryption encryption) {
        this.programs = programs;
        this.directory = directory;
        this.encryption = encryption;
    }

    /// Starts the systems in `names` that are available, with their files below `directory`.
    /// Kafka's client calls the nodes of `checkout` too, if it calls ours.
    public static OtherSystems start(
            ServerPrograms programs,
            Path directory,
            Encryption encryption,
            Set<String> names,
            Optional<Path> checkout)
            throws InterruptedException {
        OtherSystems others = new OtherSystems(programs, directory, encryption);
        try {
            others.startAll(names);
            if (checkout.isPresent() && names.contains(OURS_KAFKA)) {
                others.startOurs(
                        Set.of(CHECKOUT_KAFKA),
                        CHECKOUT_KAFKA,
                        new ServeCommand(checkout.get()),
                        "another checkout");
            }
            return others;
        } catch (InterruptedException | RuntimeException e) {
            others.close();
            throw e;
        }
    }

    private void startAll(Set<String> names) throws InterruptedException {
        attempt(
                names,
                List.of(KAFKA_SYNC, KAFKA),
                (wanted, home) -> {
                    KafkaCluster cluster =
                            KafkaCluster.start(
                                    new KafkaPrograms(programs.kafka()), home, encryption);
                    kafka.add(cluster);
                    if (wanted.contains(KAFKA_SYNC)) {
                        contenders.add(KafkaTopic.synced(cluster));
                    }
                    if (wanted.contains(KAFKA)) {
                        contenders.add(KafkaTopic.standard(cluster));
                    }
                });
        startOurs(names, OURS_KAFKA, ServeCommand.here(), "these sources");
    }

    private void startOurs(Set<String> asked, String name, ServeCommand serve, String version)
            throws InterruptedException {
        attempt(
                asked,
                List.of(name),
                (_, home) -> {
                    kafka.add(OurBrokers.start(serve, version, home, encryption.isOn()));
                    contenders.add(KafkaTopic.ofOurs(kafka.getLast(), name));
                });
    }

    @FunctionalInterface
    private interface Start {
        void of(List<String> names, Path home) throws IOException, InterruptedException;
    }

    private void attempt(Set<String> asked, List<String> ofOneSystem, Start start)
            throws InterruptedException {
        List<String> wanted = ofOneSystem.stream().filter(asked::contains).toList();
        if (wanted.isEmpty()) {
            return;
        }
        try {
            try {
                start.of(wanted, directory.resolve(wanted.getFirst()));
            } catch (ServerEndedException _) { // another program took a port in the meantime
                start.of(wanted, directory.resolve(wanted.getFirst() + "-again"));
            }
        } catch (IOException e) {
            wanted.stream()
                    .filter(name -> contenders.stream().noneMatch(each -> isOf(each, name)))
                    .forEach(name -> absent.put(name, String.valueOf(e.getMessage())));
        }
    }

    private static boolean isOf(ComparedSystem contender, String name) {
        return contender.info().name().equals(name);
    }

    /// The running systems, in the order of [#NAMES].
    public List<ComparedSystem> contenders() {
        return List.copyOf(contenders);
    }

    /// The reason for each system that does not take part, by its name.
    public Map<String, String> absent() {
        return Map.copyOf(absent);
    }

    @Override
    public void close() {
        contenders.forEach(ComparedSystem::close);
        kafka.forEach(KafkaCluster::close);
    }
}
