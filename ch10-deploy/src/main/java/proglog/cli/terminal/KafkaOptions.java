package proglog.cli.terminal;

import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import proglog.topics.catalogue.PartitionNames;

/// What takes the place of the options of Kafka's tools.
final class KafkaOptions {

    private KafkaOptions() {}

    /// Advice for a user who gave `command` the unknown `option`; empty if there is none.
    static Optional<String> hint(String option, CommandSpec command) {
        return Optional.of(
                        switch (command.name()) {
                            case "create", "configure", "describe", "delete", "trim" ->
                                    ofTopics(option, command);
                            case "list" ->
                                    option.equals("--exclude-internal")
                                            ? "proglog topic list shows no internal topics"
                                            : "";
                            case "proglog" -> ofCommands(option);
                            case "topic" -> ofActions(option);
                            case "produce", "consume", "offsets" -> ofRecords(option, command);
                            case "groups", "positions" -> ofGroups(option);
                            default -> "";
                        })
                .filter(hint -> !hint.isEmpty())
                .or(() -> counterpart(option, command).map(ours -> "use " + ours));
    }

    /// Advice for a user who gave `command` an argument, although it takes none.
    static Optional<String> hintForArgument(String argument, CommandSpec command) {
        return command.optionsMap().containsKey("--topic")
                ? Optional.of("for a topic, use --topic " + argument)
                : Optional.empty();
    }

    /// Advice for a user whose `command` has failed for `reason`: `rpk` takes a topic where
    /// `produce` takes a file.
    static Optional<String> hintForFailure(String reason, CommandSpec command) {
        if (!command.name().equals("produce")
                || !command.findOption("--topic").originalStringValues().isEmpty()) {
            return Optional.empty();
        }
        List<String> files = command.positionalParameters().getFirst().originalStringValues();
        return files.size() == 1
                        && PartitionNames.isTopic(files.getFirst())
                        && reason.equals("no file " + files.getFirst())
                ? hintForArgument(files.getFirst(), command)
                : Optional.empty();
    }

    private static Optional<String> counterpart(String option, CommandSpec command) {
        return Optional.of(
                        switch (option) {
                            case "--bootstrap-server", "--broker-list", "--brokers", "-X" ->
                                    "--addr with a node's rpc-port, such as 127.0.0.1:8400";
                            case "--command-config", "--consumer.config", "--producer.config" ->
                                    "--certs for the certificates";
                            case "--json", "-J" -> "--output json";
                            case "--max-messages", "--num", "-n" -> "--count";
                            case "--partition" -> "--log with a partition, such as orders:2";
                            default -> "";
                        })
                .filter(ours -> command.optionsMap().containsKey(ours.split(" ")[0]));
    }

    private static String ofTopics(String option, CommandSpec command) {
        return switch (option) {
            case "--topic", "--log" ->
                    "the name needs no option: %s <name>".formatted(command.qualifiedName());
            case "--replication-factor", "--replicas" ->
                    "a partition has three replicas, or one on each node of a smaller cluster";
            case "--partitions" ->
                    command.name().equals("configure")
                            ? "to add partitions: proglog topic grow <name> --partitions <total>"
                            : "";
            case "--append", "--subtract" -> "give the whole new value of the setting";
            case "--replica-assignment" ->
                    "the cluster places the replicas, and proglog log move moves one";
            default -> "";
        };
    }

    private static String ofCommands(String word) {
        return switch (word) {
            case "acls" -> "proglog acl manages rules, and proglog user manages passwords";
            case "cluster", "brokers" ->
                    "proglog servers lists the nodes, and proglog rebalance spreads the partitions";
            default -> "";
        };
    }

    private static String ofActions(String word) {
        return switch (word) {
            case "--create", "--list", "--describe", "--delete" ->
                    "use proglog topic " + word.substring("--".length());
            case "--alter", "alter" ->
                    "proglog topic grow adds partitions, and proglog topic configure changes"
                            + " settings";
            case "produce", "consume" -> "use proglog %s --topic <name>".formatted(word);
            default -> "";
        };
    }

    private static String ofRecords(String option, CommandSpec command) {
        return switch (command.name() + " " + option) {
            case "consume --from-beginning" -> "consume begins with the first record by default";
            case "consume --offset", "consume -o" -> "use --from, --since or --tail";
            case "produce --key", "produce -k" ->
                    "each line has its own key: with -K : the line 4711:ink has the key 4711";
            case "consume --group" -> "--name saves a position, but shares no partitions";
            default -> "";
        };
    }

    private static String ofGroups(String option) {
        return switch (option) {
            case "--list", "--all-groups" -> "without a name, the command lists all";
            case "--describe", "--group" -> "give the name without an option";
            case "--reset-offsets",
                    "--to",
                    "--to-earliest",
                    "--to-latest",
                    "--to-offset",
                    "--to-datetime" ->
                    "use --reset with first, next, an offset or a time; it takes effect at once";
            default -> "";
        };
    }
}
