package proglog.cli.node;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import proglog.agent.Setting;

/// A settings file for people, with a comment above each setting. Immutable.
///
/// @param values the settings that the file has
record SettingsTemplate(Map<Setting, String> values) {

    // In the file as comments, unless they are set.
    private static final List<Setting> SUGGESTED =
            List.of(
                    Setting.ADMIN_TOKEN_FILE,
                    Setting.METRICS_TOKEN_FILE,
                    Setting.RETAIN_BYTES,
                    Setting.RETAIN_AGE,
                    Setting.OTLP_ENDPOINT);

    /// The text of the file.
    String text() {
        return Arrays.stream(Setting.values())
                .filter(setting -> values.containsKey(setting) || SUGGESTED.contains(setting))
                .map(this::entry)
                .collect(
                        Collectors.joining(
                                "\n",
                                "# One node's settings for `proglog serve`. `proglog config` prints"
                                        + " all settings.\n\n",
                                ""));
    }

    private String entry(Setting setting) {
        String value = values.get(setting);
        String line =
                value == null
                        ? "#" + ConfigCommand.line(setting, setting.fallback())
                        : ConfigCommand.line(setting, value);
        return "# %s\n%s\n".formatted(setting.description(), line);
    }
}
