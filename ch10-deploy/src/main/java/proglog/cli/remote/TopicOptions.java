package proglog.cli.remote;

import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Option;
import proglog.agent.ByteSize;
import proglog.agent.SettingType;
import proglog.cli.terminal.PartitionTables;
import proglog.grpc.cli.TimeSpan;
import proglog.loadbalance.Logs;
import proglog.logs.v1.LogInfo;
import proglog.logs.v1.Retention;
import proglog.text.ShellCommand;

/// The options that choose the settings of a topic, and the calls that apply them.
class TopicOptions {

    // A comma inside brackets belongs to a list, as in cleanup.policy=[compact,delete].
    private static final String BETWEEN_SETTINGS = ",(?![^\\[]*])";

    @Option(
            names = "--retain-bytes",
            paramLabel = "<bytes>",
            description = "Keep the newest records of this size, such as 10GiB; 0: all.")
    private Optional<String> bytes = Optional.empty();

    @Option(
            names = "--retain-age",
            paramLabel = "<time>",
            description = "Delete records that are older than this, such as 7d; 0: never.")
    private Optional<String> age = Optional.empty();

    @Option(
            names = {"-c", "--config", "--topic-config", "-s", "--set"},
            paramLabel = "<name=value>",
            description =
                    "A topic setting under Kafka's name, such as cleanup.policy=compact. May be"
                            + " repeated.")
    private Map<String, String> settings = new HashMap<>();

    @Option(
            names = "--add-config",
            paramLabel = "<list>",
            description = "Settings as kafka-configs takes them: a=1,b=[x,y].")
    private List<String> lists = new ArrayList<>();

    /// Creates the log `name` and the partitions after it. Returns false if that log exists
    /// already.
    ///
    /// @param check the command that shows the result
    boolean create(Logs logs, String name, int partitions, ShellCommand check) {
        try {
            var _ =
                    ClientCommand.change(
                            "the creation of '%s'".formatted(name),
                            check,
                            () -> logs.create(name, retention(), partitions, settings()));
            return true;
        } catch (IllegalArgumentException rejected) {
            if (Status.fromThrowable(rejected).getCode() != Status.Code.ALREADY_EXISTS) {
                throw rejected;
            }
            return false;
        }
    }

    Map<String, String> settings() {
        Map<String, String> all = new HashMap<>(settings);
        for (String list : lists) {
            for (String setting : list.split(BETWEEN_SETTINGS)) {
                String[] parts = setting.split("=", 2);
                if (parts.length < 2) {
                    throw new IllegalArgumentException(
                            "--add-config needs name=value, not '%s'; put a list into brackets"
                                    .formatted(setting));
                }
                all.put(parts[0].strip(), parts[1].strip().replaceFirst("^\\[(.*)]$", "$1"));
            }
        }
        return all;
    }

    Retention retention() {
        Retention.Builder retention = Retention.newBuilder();
        bytes.map(text -> ByteSize.parse(valid("--retain-bytes", text, SettingType.BYTES)))
                .ifPresent(retention::setBytes);
        age.map(text ->
                        TimeSpan.find(valid("--retain-age", text, SettingType.TIME))
                                .orElse(Duration.ZERO))
                .ifPresent(time ->
                        retention.setAgeMillis(
                                time.plusNanos(999_999).toMillis())); // 0 is no limit
        return retention.build();
    }

    private static String valid(String option, String text, SettingType type) {
        if (!type.accepts(text)) {
            throw new IllegalArgumentException(
                    "%s must be %s, not '%s'".formatted(option, type.expected(), text));
        }
        return text;
    }

    /// The options that change the settings of an existing topic.
    static final class Change extends TopicOptions {

        @Option(
                names = {"-d", "--delete", "--delete-config"},
                split = ",",
                paramLabel = "<name>",
                description = "Return a topic setting to its default. May be repeated.")
        private Set<String> deleted = new HashSet<>();

        /// Fails unless the options ask for a change.
        void check() {
            if (!namesSettings() && retention().equals(Retention.getDefaultInstance())) {
                throw new IllegalArgumentException(
                        "say what to change: --config, --delete-config, --retain-bytes or"
                                + " --retain-age");
            }
        }

        private boolean namesSettings() {
            return !settings().isEmpty() || !deleted.isEmpty();
        }

        /// Changes the topic `name`, and returns its first partition.
        ///
        /// @param check the command that shows the result
        LogInfo apply(Logs logs, String name, ShellCommand check) {
            return ClientCommand.change(
                    "the change of '%s'".formatted(name),
                    check,
                    () -> logs.configure(name, retention(), settings(), deleted));
        }

        /// The lines that show the result of [#apply].
        List<String> lines(LogInfo changed) {
            List<String> lines = new ArrayList<>();
            lines.add("%s keeps %s".formatted(changed.getName(), PartitionTables.kept(changed)));
            if (namesSettings()) {
                lines.addAll(PartitionTables.settings(changed));
            }
            return lines;
        }
    }
}
