package proglog.cli;

import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;

/// What takes the place of the options of Kafka's tools.
final class KafkaOptions {

    private KafkaOptions() {}

    /// Advice for a user who gave `command` the unknown `option`; empty if there is none.
    static Optional<String> hint(String option, CommandSpec command) {
        return Optional.of(
                        switch (command.name()) {
                            case "create", "configure", "describe", "delete", "trim" ->
                                    ofTopics(option, command);
                            case "produce", "consume", "offsets" -> ofRecords(option, command);
                            case "groups", "positions" -> ofGroups(option);
                            default -> "";
                        })
                .filter(hint -> !hint.isEmpty())
                .or(() -> counterpart(option, command).map(ours -> "use " + ours));
    }

    private static Optional<String> counterpart(String option, CommandSpec command) {
        return Optional.of(
                        switch (option) {
                            case "--bootstrap-server", "--broker-list" ->
                                    "--addr with a node's rpc-port, such as 127.0.0.1:8400";
                            case "--command-config", "--consumer.config", "--producer.config" ->
                                    "--certs for the certificates";
                            case "--if-not-exists" -> "--if-absent";
                            case "--add-config" -> "--config";
                            case "--max-messages" -> "--count";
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
                            ? "to add <n> partitions to a topic that has <count>: proglog log"
                                    + " create <name>:<count> --partitions <n>"
                            : "";
            default -> "";
        };
    }

    private static String ofRecords(String option, CommandSpec command) {
        return switch (command.name() + " " + option) {
            case "consume --from-beginning" -> "consume begins with the first record by default";
            case "consume --offset" -> "use --from";
            case "consume --group" -> "--name saves a position, but shares no partitions";
            default -> "";
        };
    }

    private static String ofGroups(String option) {
        return switch (option) {
            case "--list", "--all-groups" -> "without a name, the command lists all";
            case "--describe", "--group" -> "give the name without an option";
            case "--delete" -> "to delete a group, use kafka-consumer-groups";
            case "--reset-offsets",
                    "--to-earliest",
                    "--to-latest",
                    "--to-offset",
                    "--to-datetime" ->
                    "use --reset with first, next, an offset or a time; it takes effect at once";
            default -> "";
        };
    }
}
