package proglog.cli.remote;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import proglog.cli.terminal.CommandContext;
import proglog.grpc.cli.LogConnection;
import proglog.topics.catalogue.PartitionNames;

/// The options of a command that is about one log or one topic of a cluster. The values of a
/// partition come and go as envelopes. Not thread-safe.
public class LogOptions extends ServerOptions {

    @Option(
            names = "--log",
            paramLabel = "<name>",
            description =
                    "One partition of a topic, such as orders:2. Without this option and --topic,"
                        + " the command uses the default log, which Kafka's clients cannot see.")
    private Optional<String> log = Optional.empty();

    @Option(
            names = {"-t", "--topic"},
            paramLabel = "<name>",
            description = "All partitions of a topic.")
    private Optional<String> topic = Optional.empty();

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command = CommandSpec.create();

    public LogOptions(CommandContext context) {
        super(context);
    }

    Optional<String> log() {
        return log;
    }

    Optional<String> topic() {
        return topic;
    }

    /// Whether the command is about partitions, whose records have keys and headers.
    boolean hasPartitions() {
        return log.isPresent() || topic.isPresent();
    }

    /// The logs that the command is about: the partitions of the topic in order, or else one log.
    List<SelectedLog> select(ClusterConnection cluster) {
        return topic.map(name ->
                        SelectedLog.partitions(cluster.cluster().topic(name), cluster.cluster()))
                .orElseGet(() -> List.of(new SelectedLog(log, cluster)));
    }

    @Override
    public LogConnection connect() throws IOException {
        return log.isPresent() ? cluster() : super.connect();
    }

    @Override
    public ClusterConnection cluster() throws IOException {
        if (log.isPresent() && topic.isPresent()) {
            throw new IllegalArgumentException("use either --log or --topic");
        }
        ClusterConnection cluster = super.cluster();
        log.or(() -> topic).ifPresent(cluster::watch);
        ClusterConnection named = log.map(cluster::named).orElse(cluster);
        try {
            topic.filter(PartitionNames::isTopic)
                    .ifPresent(name -> TopicNames.require(cluster.cluster().logs(), name));
            log.flatMap(name -> Partitions.of(cluster.cluster().logs(), name))
                    .ifPresent(all ->
                            command.commandLine()
                                    .getErr()
                                    .println("proglog: " + all.notice(forOtherPartitions())));
        } catch (RuntimeException failure) {
            cluster.close();
            throw failure;
        }
        return named;
    }

    /// How to reach the other partitions of a topic.
    String forOtherPartitions() {
        return "use --topic instead of --log";
    }
}
