package proglog.cli;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;
import proglog.agent.ByteSize;
import proglog.agent.SettingType;
import proglog.grpc.TimeSpan;
import proglog.logs.v1.Retention;

/// The options that choose the settings of a topic.
final class TopicOptions {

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
            names = "--config",
            paramLabel = "<name=value>",
            description =
                    "A topic setting under Kafka's name, such as cleanup.policy=compact. May be"
                            + " repeated.")
    private Map<String, String> settings = new HashMap<>();

    Map<String, String> settings() {
        return settings;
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
}
