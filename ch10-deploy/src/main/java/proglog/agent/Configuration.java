package proglog.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import proglog.console.SettingView;

/// The value and origin of every setting. Flags override the environment, which overrides the file,
/// which overrides the defaults. Immutable.
public final class Configuration {

    /// The variable with the directory of `./proglog up`: not a node setting, so the typo check
    /// ignores it.
    public static final String CLUSTER_DIR = "PROGLOG_CLUSTER_DIR";

    private final Map<Setting, Given> given;

    private Configuration(Map<Setting, Given> given) {
        this.given = given;
    }

    /// Reads the file and merges all sources. Throws a [ConfigurationException] for unknown
    /// settings and invalid values.
    public static Configuration read(Map<Setting, String> flags, Map<String, String> environment)
            throws IOException {
        UnknownVariables.reject(environment.keySet());
        return merge(flags, environment, file(set(flags, environment)));
    }

    /// Merges flags, environment and defaults, without a file.
    public static Configuration withoutFile(
            Map<Setting, String> flags, Map<String, String> environment) {
        UnknownVariables.reject(environment.keySet());
        return merge(flags, environment, Map.of());
    }

    private static Configuration merge(
            Map<Setting, String> flags, Map<String, String> environment, Map<Setting, Given> file) {
        Map<Setting, Given> given = new EnumMap<>(Setting.class);
        for (Setting setting : Setting.values()) {
            given.put(setting, fallback(setting, environment));
        }
        given.putAll(file);
        given.putAll(set(flags, environment));
        given.forEach(Configuration::requireReadable);
        return new Configuration(Collections.unmodifiableMap(given));
    }

    /// The default of `setting`.
    private static Given fallback(Setting setting, Map<String, String> environment) {
        String host = environment.get("HOSTNAME");
        return setting == Setting.NODE_NAME && host != null && !host.isBlank()
                ? new Given(host, "HOSTNAME")
                : new Given(setting.fallback(), "default");
    }

    private static Map<Setting, Given> set(
            Map<Setting, String> flags, Map<String, String> environment) {
        Map<Setting, Given> set = new EnumMap<>(Setting.class);
        for (Setting setting : Setting.values()) {
            String flag = flags.get(setting);
            String variable = environment.get(setting.variable());
            if (flag != null) {
                set.put(setting, new Given(flag, "--" + setting.key()));
            } else if (variable != null) {
                set.put(setting, new Given(variable, setting.variable()));
            }
        }
        return set;
    }

    private static Map<Setting, Given> file(Map<Setting, Given> set) throws IOException {
        Given named = set.get(Setting.CONFIG_FILE);
        if (named == null) {
            Path usual = Path.of(Setting.CONFIG_FILE.fallback());
            return Files.exists(usual) ? new YamlFile(usual).read() : Map.of();
        }
        return YamlFile.named(named).read();
    }

    private static void requireReadable(Setting setting, Given given) {
        boolean mayBeEmpty = setting.fallback().isEmpty();
        if (!setting.type().accepts(given.text()) || (given.text().isBlank() && !mayBeEmpty)) {
            throw ConfigurationException.of(setting, given, setting.type().expected());
        }
    }

    /// The value and origin of `setting`.
    public Given given(Setting setting) {
        return Objects.requireNonNull(given.get(setting));
    }

    /// All settings for the console, without secrets.
    List<SettingView> shown() {
        return given.entrySet().stream()
                .map(one -> {
                    Setting setting = one.getKey();
                    Given value = one.getValue();
                    return new SettingView(
                            setting.key(),
                            setting.type().withoutSecrets(value.text()),
                            value.origin());
                })
                .toList();
    }

    String text(Setting setting) {
        return given(setting).text();
    }

    Path path(Setting setting) {
        return Path.of(text(setting));
    }

    int port(Setting setting) {
        return Integer.parseInt(text(setting));
    }

    long bytes(Setting setting) {
        return SettingType.bytes(text(setting));
    }

    Duration time(Setting setting) {
        return setting.type() == SettingType.TIMEOUT
                ? SettingType.timeout(text(setting))
                : SettingType.time(text(setting));
    }

    boolean isOn(Setting setting) {
        return SettingType.isOn(text(setting));
    }

    /// Throws a [ConfigurationException] for `setting` unless `holds`.
    void require(boolean holds, Setting setting, String expected) {
        if (!holds) {
            throw ConfigurationException.of(setting, given(setting), expected);
        }
    }
}
