package proglog.agent;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import proglog.CommitLogException;
import proglog.text.FailureText;
import proglog.topics.StoppedTopics;

/// Tells the operator of a restore or a recovery which users and rules count again.
final class RevivedAccess {

    private RevivedAccess() {}

    /// Does not fail, because the restore or recovery of `node` is done.
    static List<String> lines(StoppedTopics node) {
        try {
            return lines(node.access());
        } catch (IOException | CommitLogException failure) {
            return List.of(
                    "WARNING: the users and rules cannot be listed (%s): check user list and acl list before clients connect"
                            .formatted(FailureText.of(failure)));
        }
    }

    private static List<String> lines(List<String> usersAndRules) {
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
        return List.copyOf(lines);
    }
}
