package proglog.cli.remote;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import proglog.LogUnavailableException;
import proglog.cli.dev.DevCommand;
import proglog.cli.terminal.CommandContext;
import proglog.cli.terminal.PartitionTables;
import proglog.loadbalance.FanOut;
import proglog.loadbalance.Logs;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.LogInfo;
import proglog.text.ShellCommand;
import proglog.v1.Server;

/// `proglog topic`: the commands that act on all partitions of a topic. They take the options of
/// `rpk topic` and `kafka-topics`.
@Command(
        name = "topic",
        aliases = "topics",
        mixinStandardHelpOptions = true,
        description =
                "Manages topics with all their partitions. For one partition or its replicas, see"
                        + " ./proglog log.",
        synopsisSubcommandLabel = "<command>",
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./proglog topic create orders --partitions 3",
            "  ./proglog topic describe orders",
            "  ./proglog topic grow orders --partitions 6"
        })
public final class TopicCommands {

    static final String GROUPS = "kafka:groups";

    // A creation gives up if its topic makes no progress, so it must not queue behind many others.
    private static final int CREATED_TOGETHER = 256; // partitions

    private TopicCommands() {}

    public static CommandLine commandLine(CommandContext context) {
        return new CommandLine(new TopicCommands())
                .addSubcommand(new Create(context))
                .addSubcommand(new TopicViewCommand.ListAll(context))
                .addSubcommand(new TopicViewCommand.Describe(context))
                .addSubcommand(new Configure(context))
                .addSubcommand(new Grow(context))
                .addSubcommand(new TopicTrimCommand(context))
                .addSubcommand(new TopicExpiryCommand(context))
                .addSubcommand(new Delete(context));
    }

    /// Fails unless `names` has only the partition with the offsets of the consumer groups.
    private static void requireGroups(List<String> names) {
        if (!names.equals(List.of(GROUPS))) {
            throw new IllegalArgumentException("--discard-group-offsets is only for " + GROUPS);
        }
    }

    // Empty for wide topics, each of which shows its own progress.
    private static Optional<FanOut> creations(int partitionsOfEach) {
        int topics = CREATED_TOGETHER / Math.max(1, partitionsOfEach);
        return topics > 1 ? Optional.of(FanOut.CALLS.atMost(topics)) : Optional.empty();
    }

    private static ShellCommand described(String topic) {
        return ShellCommand.of("./proglog topic describe").argument(topic);
    }

    private static String partitions(long count) {
        return count + (count == 1 ? " partition" : " partitions");
    }

    @Command(
            name = "create",
            description = "Creates topics, and returns when each partition accepts appends.",
            footer = {
                "  ./proglog topic create orders payments --partitions 3",
                "  ./proglog topic create prices -c cleanup.policy=compact",
                "  ./proglog topic create clicks --retain-age 7d --if-not-exists"
            })
    private static final class Create extends TopicChangeCommand {

        private static final int DEFAULT = -1; // as in Kafka's requests
        private static final int MAX_REPLICAS = 3;

        @Mixin private TopicNames names = new TopicNames();
        @Mixin private TopicOptions options = new TopicOptions();

        @Option(
                names = {"-p", "--partitions"},
                paramLabel = "<n>",
                description = "The number of partitions. Default: 1.")
        private int partitions = DEFAULT;

        @Option(
                names = {"-r", "--replicas", "--replication-factor"},
                paramLabel = "<n>",
                description =
                        "Fail if a partition would have fewer replicas. It always has three, or one"
                                + " on each node of a smaller cluster.")
        private int replicas = DEFAULT;

        @Option(
                names = {"--if-not-exists", "--if-absent"},
                description = "Leave a topic that exists unchanged, and succeed.")
        private boolean mayExist;

        Create(CommandContext context) {
            super(context);
        }

        @Override
        List<Step> plan(Proglog cluster) throws IOException {
            names.check();
            if (replicas != DEFAULT) {
                var _ = confirmedLogs(cluster.logs()); // waits for the cluster
                checkReplicas(cluster);
            }
            return names.words().stream()
                    .map(topic ->
                            new Step(
                                    topic,
                                    () -> create(cluster.logs(), topic),
                                    creations(partitions)))
                    .toList();
        }

        private void checkReplicas(Proglog cluster) {
            if (replicas < 1) {
                throw new IllegalArgumentException(
                        "the replication factor is %s, must be 1 or more".formatted(replicas));
            }
            try {
                List<Server> nodes = ServersCommand.servers(cluster.channel());
                boolean isDev = nodes.stream().allMatch(one -> one.getId().equals(DevCommand.NODE));
                if (replicas > nodes.size() && !isDev) {
                    throw new IllegalArgumentException(
                            "the replication factor %s exceeds the number of nodes, which is %s; leave it out"
                                    .formatted(replicas, nodes.size()));
                }
                if (replicas > MAX_REPLICAS && !isDev) {
                    throw new IllegalArgumentException(
                            "the replication factor is %s, but a partition has at most %s replicas; leave it out"
                                    .formatted(replicas, MAX_REPLICAS));
                }
            } catch (StatusRuntimeException failure) {
                // A client that may not list the nodes learns the factor after the creation.
                if (failure.getStatus().getCode() != Status.Code.PERMISSION_DENIED) {
                    throw failure;
                }
            }
        }

        private void noteReplicas(Logs logs, String topic) {
            try {
                int actual = logs.describe(topic).getCopiesCount();
                if (actual != replicas) {
                    note(
                            "the replication factor is fixed: for '%s' it is %s, not %s"
                                    .formatted(topic, actual, replicas));
                }
            } catch (LogUnavailableException lost) {
                note(
                        "'%s' exists, but cannot be described: %s"
                                .formatted(topic, lost.getMessage()));
            }
        }

        private Runnable create(Logs logs, String topic) {
            int count = partitions == DEFAULT ? 1 : partitions;
            if (options.create(logs, topic, count, described(topic))) {
                return () -> {
                    changed();
                    out().println("created %s with %s".formatted(topic, partitions(count)));
                    if (replicas != DEFAULT) {
                        noteReplicas(logs, topic);
                    }
                };
            } else if (mayExist) {
                return () -> out().println("%s exists already, and is unchanged".formatted(topic));
            } else {
                throw new IllegalArgumentException(
                        "there is a topic '%1$s' already; see %2$s"
                                .formatted(topic, described(topic)));
            }
        }
    }

    @Command(
            name = "configure",
            aliases = "alter-config",
            description = "Changes the settings of topics, without interrupting appends.",
            footer = {
                "  ./proglog topic configure clicks --set retention.ms=86400000",
                "  ./proglog topic configure clicks --retain-bytes 10GiB",
                "  ./proglog topic configure clicks --delete retention.ms"
            })
    private static final class Configure extends TopicChangeCommand {

        @Mixin private TopicNames.Existing names = new TopicNames.Existing();
        @Mixin private TopicOptions.Change options = new TopicOptions.Change();

        @Option(names = "--no-confirm", hidden = true)
        @SuppressWarnings("unused") // rpk may ask for a confirmation, and this command never does
        private boolean isConfirmed;

        Configure(CommandContext context) {
            super(context);
        }

        @Override
        List<Step> plan(Proglog cluster) throws IOException {
            options.check();
            return select(names, cluster.logs()).keySet().stream()
                    .map(topic ->
                            new Step(
                                    topic,
                                    () -> configure(cluster.logs(), topic),
                                    Optional.of(FanOut.CALLS)))
                    .toList();
        }

        private Runnable configure(Logs logs, String topic) {
            LogInfo result = options.apply(logs, topic, described(topic));
            return () -> {
                options.lines(result).forEach(out()::println);
                changed();
            };
        }
    }

    @Command(
            name = "grow",
            aliases = "add-partitions",
            description =
                    "Adds partitions to topics. No record moves, but many keys map to another"
                            + " partition afterwards. Partitions cannot be removed.",
            footer = {
                "  ./proglog topic grow orders --partitions 6",
                "  ./proglog topic grow orders payments --num 2"
            })
    private static final class Grow extends TopicChangeCommand {

        @Mixin private TopicNames.Existing names = new TopicNames.Existing();

        @Option(
                names = {"-p", "--partitions"},
                paramLabel = "<total>",
                description = "The number of partitions that each topic is to have.")
        private Optional<Integer> total = Optional.empty();

        @Option(
                names = {"-n", "--num"},
                paramLabel = "<n>",
                description = "The number of partitions to add.")
        private Optional<Integer> added = Optional.empty();

        Grow(CommandContext context) {
            super(context);
        }

        @Override
        List<Step> plan(Proglog cluster) throws IOException {
            if (total.isPresent() == added.isPresent() || total.or(() -> added).orElse(0) < 1) {
                throw new IllegalArgumentException(
                        "give either --partitions with the new total, or --num with the number to"
                                + " add; it must be 1 or more");
            }
            List<Step> steps = new ArrayList<>();
            select(names, cluster.logs())
                    .forEach((topic, logs) ->
                            steps.add(
                                    new Step(
                                            topic,
                                            () -> grow(cluster.logs(), topic, logs.size()),
                                            creations(total.or(() -> added).orElseThrow()))));
            return steps;
        }

        private Runnable grow(Logs logs, String topic, int present) {
            int more = added.orElseGet(() -> total.orElseThrow() - present);
            if (more < 1) {
                throw new IllegalArgumentException(
                        "'%s' has %s already, and a topic cannot shrink: --partitions is the new total"
                                .formatted(topic, partitions(present)));
            }
            // The cluster rejects this unless the topic still has the partitions that were seen.
            if (!new TopicOptions().create(logs, topic + ":" + present, more, described(topic))) {
                throw new IllegalStateException(
                        "another client has just added partitions to '%1$s'; see %2$s"
                                .formatted(topic, described(topic)));
            }
            return () -> {
                changed();
                out().println("%s has %s".formatted(topic, partitions(present + more)));
                note(
                        "many keys of '%s' now map to other partitions, so a consumer may read a key's new records before its old ones"
                                .formatted(topic));
            };
        }
    }

    @Command(
            name = "delete",
            description =
                    "Deletes topics with their records and committed offsets. A topic that has"
                            + " records needs --yes.",
            footer = {
                "  ./proglog topic delete clicks --yes",
                "  ./proglog topic delete --regex 'test-.*' --if-exists --yes"
            })
    private static final class Delete extends TopicChangeCommand {

        @Mixin private TopicNames.Existing names = new TopicNames.Existing();

        @Option(
                names = {"-y", "--yes", "--no-confirm"},
                description = "Delete the topics even if they have records.")
        private boolean isConfirmed;

        @Option(
                names = "--discard-group-offsets",
                description =
                        "Delete the internal topic kafka:groups after its replicas are lost."
                                + " All consumer groups lose their committed offsets.")
        private boolean discardsOffsets;

        Delete(CommandContext context) {
            super(context);
        }

        @Override
        List<Step> plan(Proglog cluster) throws IOException {
            if (discardsOffsets || names.words().equals(List.of(GROUPS))) {
                requireGroups(names.words()); // without the option, Logs.delete says what is lost
                return List.of(
                        new Step(
                                GROUPS,
                                () -> delete(cluster.logs(), GROUPS, List.of()),
                                Optional.empty()));
            }
            List<Step> steps = new ArrayList<>();
            for (Map.Entry<String, List<LogInfo>> topic :
                    select(names, cluster.logs()).entrySet()) {
                if (!isConfirmed) {
                    requireEmpty(topic.getKey(), topic.getValue());
                }
                steps.add(
                        new Step(
                                topic.getKey(),
                                () -> delete(cluster.logs(), topic.getKey(), topic.getValue()),
                                Optional.of(FanOut.CALLS)));
            }
            return List.copyOf(steps);
        }

        private static void requireEmpty(String topic, List<LogInfo> partitions)
                throws IOException {
            for (int partition = 0; partition < partitions.size(); partition++) {
                Optional<String> loss = PartitionTables.loss(partitions.get(partition));
                if (loss.isPresent()) {
                    throw new IOException(
                            "partition %s of '%s' %s; to delete the topic permanently, add --yes"
                                    .formatted(partition, topic, loss.get()));
                }
            }
        }

        private Runnable delete(Logs logs, String topic, List<LogInfo> partitions) {
            perform(
                    "the deletion of '%s'".formatted(topic),
                    ShellCommand.of("./proglog topic list"),
                    discardsOffsets ? logs::discardGroupOffsets : () -> logs.delete(topic));
            return () -> {
                changed();
                out().println("deleted " + topic);
                partitions.forEach(
                        partition -> PartitionTables.survivors(partition).ifPresent(this::note));
            };
        }
    }
}
