package proglog.agent;

import java.util.ArrayList;
import java.util.List;

/// Tells the operator of a restore or a recovery which users and rules count again.
final class RevivedAccess {

    private RevivedAccess() {}

    static List<String> lines(List<String> usersAndRules) {
        if (usersAndRules.isEmpty()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        lines.add(
                "WARNING: these users, with their passwords of that time, and these rules are in"
                        + " force:");
        usersAndRules.forEach(line -> lines.add("  " + line));
        lines.add(
                "WARNING: repeat each later revocation, denial and change of a password before"
                        + " clients connect");
        return lines;
    }
}
