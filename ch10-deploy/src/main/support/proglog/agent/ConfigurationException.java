package proglog.agent;

/// An invalid setting: its name, value and origin, and what is expected.
public final class ConfigurationException extends IllegalArgumentException {

    ConfigurationException(String message) {
        super(message);
    }

    /// `setting` has the value `given`, but must be `expected`.
    static ConfigurationException of(Setting setting, Given given, String expected) {
        return new ConfigurationException(
                "%s is '%s' (%s), must be %s"
                        .formatted(setting.key(), given.text(), given.origin(), expected));
    }

    /// No setting is called `name`.
    static ConfigurationException unknown(String name, String origin, String nearest) {
        return new ConfigurationException(
                "unknown setting '%s' (%s); did you mean '%s'?".formatted(name, origin, nearest));
    }
}
