package proglog.cli.remote;

import io.grpc.Status;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import proglog.LogUnavailableException;
import proglog.agent.Spelling;
import proglog.loadbalance.Logs;
import proglog.logs.v1.ListLogsResponse;
import proglog.logs.v1.LogInfo;
import proglog.text.ShellCommand;
import proglog.topics.catalogue.PartitionNames;

/// The arguments that name the topics of a command.
class TopicNames {

    @Parameters(paramLabel = "<topic>", description = "The names of the topics.")
    private List<String> names = new ArrayList<>();

    @Option(
            names = {"-t", "--topic"},
            paramLabel = "<topic>",
            description = "A name, as kafka-topics takes it. May be repeated.")
    private List<String> further = new ArrayList<>();

    /// The words that were given, each once.
    List<String> words() {
        return Stream.concat(names.stream(), further.stream()).distinct().toList();
    }

    /// Fails unless there is a name, and all names are valid.
    void check() {
        if (words().isEmpty()) {
            throw new IllegalArgumentException("name at least one topic");
        }
        words().forEach(this::check);
    }

    void check(String name) {
        if (PartitionNames.isTopic(name)) {
            return;
        }
        String topic = name.replaceFirst(":\\d+$", "");
        throw new IllegalArgumentException(
                PartitionNames.isTopic(topic)
                        ? "'%s' is one partition of the topic '%s': name the topic, or use ./proglog log"
                                .formatted(name, topic)
                        : "'%s' is not a valid topic name: use 1 to 249 letters, digits, dots, hyphens and underscores"
                                .formatted(name));
    }

    /// Fails unless the client may see the topic `name`, and it exists.
    static void require(Logs logs, String name) {
        if (!exists(logs, name)) {
            throw missing(name, Partitions.list(logs));
        }
    }

    // A list does not say whether a topic is missing, or hidden by the ACL.
    private static boolean exists(Logs logs, String name) {
        try {
            var _ = logs.describe(name);
            return true;
        } catch (IllegalArgumentException rejected) {
            if (Status.fromThrowable(rejected).getCode() != Status.Code.NOT_FOUND) {
                throw rejected;
            }
            return false;
        }
    }

    private static IllegalArgumentException missing(String name, ListLogsResponse all) {
        return new IllegalArgumentException(
                "there is no topic '%s'; %s"
                        .formatted(
                                name,
                                Spelling.suggestion(name, topics(all))
                                        .map("did you mean '%s'?"::formatted)
                                        .orElse(
                                                "to create it: "
                                                        + ShellCommand.of("./proglog topic create")
                                                                .argument(name))));
    }

    private static List<String> topics(ListLogsResponse all) {
        return all.getLogsList().stream()
                .map(LogInfo::getName)
                .filter(PartitionNames::isTopic)
                .toList();
    }

    /// The arguments that choose among the topics that exist.
    static final class Existing extends TopicNames {

        @Option(
                names = {"-r", "--regex"},
                description = "Each name is a regular expression that must match a whole name.")
        private boolean isRegex;

        @Option(names = "--if-exists", description = "Skip the topics that do not exist.")
        private boolean mayBeMissing;

        @Override
        void check(String word) {
            if (!isRegex) {
                super.check(word);
                return;
            }
            try {
                var _ = Pattern.compile(word);
            } catch (PatternSyntaxException malformed) {
                throw new IllegalArgumentException(
                        "'%s' is not a regular expression: %s"
                                .formatted(word, malformed.getDescription()),
                        malformed);
            }
        }

        /// The partitions of the chosen topics among `all` logs. No names choose every topic.
        Map<String, List<LogInfo>> select(Logs logs, ListLogsResponse all) {
            List<String> known = topics(all);
            Stream<String> chosen =
                    words().isEmpty()
                            ? known.stream()
                            : words().stream().flatMap(word -> find(word, logs, all).stream());
            Map<String, List<LogInfo>> topics = new LinkedHashMap<>();
            Map<String, List<LogInfo>> byTopic =
                    all.getLogsList().stream()
                            .collect(
                                    Collectors.groupingBy(
                                            log -> PartitionNames.topic(log.getName())));
            chosen.forEach(topic -> topics.put(topic, byTopic.getOrDefault(topic, List.of())));
            return topics;
        }

        private List<String> find(String word, Logs logs, ListLogsResponse all) {
            List<String> found =
                    topics(all).stream()
                            .filter(one -> isRegex ? one.matches(word) : one.equals(word))
                            .toList();
            if (found.isEmpty() && !isRegex && exists(logs, word)) {
                throw new LogUnavailableException(
                        "'%s' was created a moment ago: try again".formatted(word));
            }
            if (found.isEmpty() && !mayBeMissing) {
                throw isRegex
                        ? new IllegalArgumentException("no topic matches '%s'".formatted(word))
                        : missing(word, all);
            }
            return found;
        }
    }
}
