package proglog.agent;

import java.util.Arrays;

/// An invalid setting: its name, value and origin, and what is expected.
public final class ConfigurationException extends IllegalArgumentException {

    ConfigurationException(String message) {
        super(message);
    }

    /// `setting` has the value `given`, but must be `expected`.
    static ConfigurationException of(Setting setting, Given given, String expected) {
        return new ConfigurationException(
                "%s is '%s' (%s), must be %s"
                        .formatted(
                                setting.key(),
                                setting.type().withoutSecrets(given.text()),
                                given.origin(),
                                expected));
    }

    /// No setting has the key `name`.
    static ConfigurationException unknown(String name, String origin) {
        return Spelling.suggestion(name, Arrays.stream(Setting.values()).map(Setting::key).toList())
                .map(meant -> unknown(name, origin, meant))
                .orElseGet(() ->
                        new ConfigurationException(
                                "unknown setting '%s' (%s); proglog serve --help lists the settings"
                                        .formatted(name, origin)));
    }

    /// No setting is called `name`, which is probably a typo of `nearest`.
    static ConfigurationException unknown(String name, String origin, String nearest) {
        return new ConfigurationException(
                "unknown setting '%s' (%s); did you mean '%s'?".formatted(name, origin, nearest));
    }
}
