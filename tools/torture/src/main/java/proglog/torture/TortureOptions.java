package proglog.torture;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import proglog.torture.progress.Patience;

/// The options of `proglog torture` that decide what a run does. For one thread only.
final class TortureOptions {

    private static final int RETAIN_MEBIBYTES = 8;

    @Option(
            names = "--minutes",
            paramLabel = "<n>",
            defaultValue = "10",
            description = "Duration of the run. Default: ${DEFAULT-VALUE}.")
    private long minutes;

    @Option(
            names = "--faults",
            paramLabel = "<n>",
            description = "Stop after this number of faults, and make each fault shorter.")
    private @Nullable Integer faults;

    @Option(
            names = "--seed",
            paramLabel = "<n>",
            description =
                    "Seed of the fault schedule. Default: a random one, which the report shows.")
    private @Nullable Long seed;

    @Option(
            names = "--nodes",
            paramLabel = "<n>",
            defaultValue = "3",
            description = "Number of nodes: 3 or 5. Default: ${DEFAULT-VALUE}.")
    private int nodes;

    @Option(
            names = "--engine",
            paramLabel = "<name>",
            defaultValue = "jraft",
            description = "Raft engine: jraft, atomix or course. Default: ${DEFAULT-VALUE}.")
    private String engine = "jraft";

    @Option(
            names = "--pause",
            paramLabel = "<ms>",
            description =
                    "Pause of each writer after an append. Raise the pause if the clients leave no"
                            + " CPU time for starting nodes. Default: 5, or 2 with --faults.")
    private Optional<Long> pauseMillis = Optional.empty();

    @Option(
            names = "--acl",
            paramLabel = "<dir>",
            defaultValue = "${env:PROGLOG_ACL:-ch05-security/acl}",
            description = "Directory of model.conf and policy.csv. Default: ${DEFAULT-VALUE}.")
    private Path accessList = Path.of("ch05-security/acl");

    @Option(
            names = "--kinds",
            paramLabel = "<kind>",
            split = ",",
            description =
                    "Inject only these faults, such as hanging-disk,kill-leader. Default: all.")
    private List<String> kinds = new ArrayList<>();

    @Option(
            names = "--retain",
            paramLabel = "<MiB>",
            description =
                    "The nodes' retain-bytes; 0 keeps all records. Default: 8 with the engine"
                            + " jraft, else 0.")
    private Optional<Integer> retainMebibytes = Optional.empty();

    @Option(
            names = "--checkout",
            paramLabel = "<dir>",
            description = "Run the nodes of this built checkout. Default: the current checkout.")
    private Optional<Path> checkout = Optional.empty();

    @Option(
            names = "--upgrade-from",
            paramLabel = "<dir>",
            description =
                    "Begin with the nodes of this built checkout, and replace them one by one"
                            + " under load before the first fault.")
    private Optional<Path> former = Optional.empty();

    @Option(
            names = "--baseline",
            paramLabel = "<dir>",
            description =
                    "Afterwards run the same schedule on this built checkout, and fail if its"
                            + " nodes recover clearly faster. Needs --logs.")
    private Optional<Path> baseline = Optional.empty();

    @Option(
            names = "--logs",
            paramLabel = "<n>",
            description =
                    "Also create, write, read and delete this number of topics, run Kafka's clients"
                        + " on another, and inject faults into logs and clients. With five nodes,"
                        + " also move replicas. Default: 0.")
    private int logs;

    @Option(
            names = "--transactions",
            description =
                    "Also run Kafka's transactions, delay and repeat requests, lose and delay"
                        + " responses, and check that each input has exactly one result and each"
                        + " partition a reader. Needs --logs. The group of librdkafka runs in the"
                        + " Python of $PROGLOG_PYTHON, or else python3.")
    private boolean hasTransactions;

    @Option(
            names = "--grow",
            description =
                    "Grow three nodes to six in three zones, rebalance under faults, lose a zone,"
                        + " and shrink again. Needs --logs, and injects only faults of one node.")
    private boolean grows;

    @Option(
            names = "--partitions",
            paramLabel = "<n>",
            description =
                    "Partitions of the topic with which a run with --logs measures its recoveries."
                            + " Default: 3.")
    private Optional<Integer> partitions = Optional.empty();

    @Option(
            names = "--appends-within",
            paramLabel = "<s>",
            description =
                    "Fail unless each of those partitions acknowledges an append within this time"
                            + " after the faults are healed.")
    private Optional<Long> appendsSeconds = Optional.empty();

    @Option(
            names = "--ready-within",
            paramLabel = "<s>",
            description =
                    "Fail unless every node is ready within this time after the faults are healed.")
    private Optional<Long> readySeconds = Optional.empty();

    @Option(
            names = "--idle-partitions",
            paramLabel = "<n>",
            description =
                    "Also create a topic with this number of partitions, of which a changing few"
                            + " are in use, and check that the nodes repair the others without a"
                            + " client. Needs --logs. Default: 0.")
    private int idlePartitions;

    @Option(
            names = "--busy-cores",
            paramLabel = "<n>",
            description =
                    "Run this number of busy processes for each core, during the faults and the"
                            + " recoveries. Default: 0.")
    private int busyPerCore;

    @Option(
            names = "--probe-within",
            paramLabel = "<s>",
            description =
                    "Fail unless each readiness probe of a running node gets a response within this"
                            + " time. Needs --logs. Default: 5 with --idle-partitions or"
                            + " --busy-cores, not counting waits for a core; else no limit.")
    private Optional<Long> probeSeconds = Optional.empty();

    /// The settings; an invalid option is an `IllegalArgumentException`.
    TortureSettings settings() throws IOException {
        Timing timing = faults == null ? Timing.thorough() : Timing.quick();
        int retain = retainMebibytes.orElse(engine.equals("jraft") ? RETAIN_MEBIBYTES : 0);
        return new TortureSettings(
                Optional.ofNullable(seed).orElseGet(() -> new Random().nextLong(1_000_000)),
                kinds.isEmpty()
                        ? EnumSet.allOf(FaultKind.class)
                        : kinds.stream().map(this::kind).collect(Collectors.toSet()),
                nodes,
                Optional.ofNullable(faults),
                Duration.ofMinutes(minutes),
                pauseMillis.map(Duration::ofMillis).map(timing::withPause).orElse(timing),
                Patience.RECOVERY,
                program(checkout).orElseGet(NodeProgram::current),
                program(former),
                new DiskBudget(retain * DiskBudget.MEBIBYTE),
                engine,
                accessList,
                logs,
                goal(),
                grows,
                hasTransactions,
                strain());
    }

    /// The program with whose recoveries the run is compared, if there is one.
    Optional<NodeProgram> baseline() throws IOException {
        if (baseline.isPresent() && logs == 0) {
            throw new IllegalArgumentException("--baseline needs --logs 1 or more");
        }
        return program(baseline);
    }

    private Strain strain() {
        return new Strain(idlePartitions, busyPerCore, probeSeconds.map(Duration::ofSeconds));
    }

    private RecoveryGoal goal() {
        if (logs == 0
                && Stream.of(partitions, appendsSeconds, readySeconds)
                        .anyMatch(Optional::isPresent)) {
            throw new IllegalArgumentException(
                    "--partitions, --appends-within and --ready-within need --logs 1 or more");
        }
        return new RecoveryGoal(
                partitions.orElse(RecoveryGoal.DEFAULT.partitions()),
                appendsSeconds.map(Duration::ofSeconds),
                readySeconds.map(Duration::ofSeconds));
    }

    private FaultKind kind(String name) {
        FaultKind kind = FaultKind.named(name);
        Optional<String> lacked = kind.lackedOptions(nodes, logs);
        if (lacked.isPresent()) {
            throw new IllegalArgumentException(
                    "--kinds has %s, which needs %s".formatted(name, lacked.get()));
        }
        return kind;
    }

    private static Optional<NodeProgram> program(Optional<Path> checkout) throws IOException {
        return checkout.isPresent()
                ? Optional.of(NodeProgram.in(checkout.get()))
                : Optional.empty();
    }
}
