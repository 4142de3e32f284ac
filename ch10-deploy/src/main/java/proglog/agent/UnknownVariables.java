package proglog.agent;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// Finds a variable that is meant as a setting, and names none. Other programs' variables may begin
/// with `PROGLOG_`, too, so only a typo counts, and a name about data or access.
final class UnknownVariables {

    private static final String PREFIX = "PROGLOG_";
    private static final int MAX_TYPO_LETTERS = 2;

    private static final Pattern OF_DATA_OR_ACCESS =
            Pattern.compile(
                    "_(ACL|POLICY|AUTH[A-Z]*|TLS|SSL|SASL|CA|CERT|USERS|TRUST|ADMIN_OPEN|BIND"
                            + "|LISTENERS?|DATA|LOG_DIRS?|RETAIN|RETENTION|REPLICATION|JOIN)(_|$)");

    // Those of the launcher, of `up`, and of the course's servers.
    private static final Set<String> OF_COMMANDS =
            Set.of(Configuration.CLUSTER_DIR, "PROGLOG_ACL", "PROGLOG_DATA");

    // Kubernetes sets these for each Service whose name begins with proglog.
    private static final Pattern OF_A_SERVICE =
            Pattern.compile("_SERVICE_(HOST$|PORT)|_PORT($|_\\d+_)");

    private UnknownVariables() {}

    /// Throws a [ConfigurationException] for such a variable among `names`.
    static void reject(Set<String> names) {
        List<String> known = Arrays.stream(Setting.values()).map(Setting::variable).toList();
        for (String name : names) {
            if (name.startsWith(PREFIX) && !known.contains(name) && !OF_COMMANDS.contains(name)) {
                reject(name, known);
            }
        }
    }

    private static void reject(String name, List<String> known) {
        Spelling.within(MAX_TYPO_LETTERS, name, known)
                .ifPresent(ours -> {
                    throw ConfigurationException.unknown(name, "environment", ours);
                });
        if (OF_DATA_OR_ACCESS.matcher(name).find() && !OF_A_SERVICE.matcher(name).find()) {
            throw ConfigurationException.unknown(name, "environment");
        }
    }
}
