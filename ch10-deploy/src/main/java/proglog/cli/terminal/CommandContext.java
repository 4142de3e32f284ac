package proglog.cli.terminal;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import proglog.agent.Configuration;
import proglog.agent.Setting;
import proglog.agent.SettingType;
import proglog.grpc.cli.Terminal;

/// The environment and standard streams of a command. Immutable.
///
/// @param environment variables by name
/// @param terminal input and output for records
public record CommandContext(Map<String, String> environment, Terminal terminal) {

    public static final int DEFAULT_PORT = 8400;

    /// The context of this process.
    public static CommandContext system() {
        return new CommandContext(System.getenv(), Terminal.system());
    }

    /// The value of a variable; an empty value counts as unset.
    public Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isEmpty());
    }

    /// The settings of a node that variables give, in a new map. Rejects a misspelled variable. An
    /// empty value counts only for a list, which cannot be emptied otherwise.
    public Map<Setting, String> settings() {
        Map<Setting, String> settings = new EnumMap<>(Setting.class);
        Map<String, String> others = new HashMap<>(environment);
        for (Setting setting : Setting.values()) {
            String value = others.remove(setting.variable());
            if (value != null
                    && (!value.isEmpty() || setting.type() == SettingType.LIST)
                    && !value.startsWith("tcp://")) { // Kubernetes names a service's port so
                settings.put(setting, value);
            }
        }
        var _ = Configuration.withoutFile(Map.of(), others);
        return settings;
    }

    /// The port that commands call on this machine while no local cluster runs.
    public int defaultPort() {
        return variable("PROGLOG_PORT")
                .filter(port -> port.matches("\\d{1,5}")) // Kubernetes may have set it to a URL
                .map(Integer::parseInt)
                .orElse(DEFAULT_PORT);
    }

    /// The project's directory, set by the launcher.
    public Path home() {
        return Path.of(variable("PROGLOG_HOME").orElse("")).toAbsolutePath().normalize();
    }

    /// The name by which a distribution's launcher was called; none in the sources.
    public Optional<String> program() {
        return variable("PROGLOG_PROGRAM");
    }

    /// The directory of the local cluster; it may not exist.
    public Path clusterDirectory() {
        return variable(Configuration.CLUSTER_DIR)
                .map(Path::of)
                .orElseGet(() -> hasClusterInTarget() ? inTarget() : usualClusterDirectory())
                .toAbsolutePath()
                .normalize();
    }

    /// Where a checkout keeps its cluster: not in `target`, which is the build's.
    public Path usualClusterDirectory() {
        return home().resolve("local-cluster");
    }

    /// Whether the local cluster still lies where an earlier version has made it.
    public boolean hasClusterInTarget() {
        return variable(Configuration.CLUSTER_DIR).isEmpty()
                && hasPlan(inTarget())
                && !hasPlan(usualClusterDirectory());
    }

    private Path inTarget() {
        return home().resolve("target").resolve("cluster");
    }

    private static boolean hasPlan(Path cluster) {
        return Files.exists(cluster.resolve("cluster.properties"));
    }
}
