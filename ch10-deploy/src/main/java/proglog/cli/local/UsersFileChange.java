package proglog.cli.local;

import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import proglog.Deadline;
import proglog.OutcomeUnknownException;
import proglog.cli.node.LocalNode;
import proglog.cli.node.NodeSearch;
import proglog.grpc.cli.WaitNotice;
import proglog.kafka.network.UsersFile;

/// Changes one user in a users file, and waits until the running `nodes` have read the file.
record UsersFileChange(UsersOnDisk stored, List<LocalNode> nodes, String name) {

    private static final Duration RELOAD = Duration.ofSeconds(30);
    private static final Duration PERIOD = Duration.ofMillis(100);

    boolean hasUser() throws IOException {
        return stored.read().names().contains(name);
    }

    /// Fails unless the file has the user, or unless it lacks the user.
    UsersFile require(UsersFile users, boolean withUser) {
        if (users.names().contains(name) != withUser) {
            throw new IllegalArgumentException(
                    withUser
                            ? "no user '%s' in %s".formatted(name, stored.path())
                            : "the user '%s' exists; proglog user passwd changes the password"
                                    .formatted(name));
        }
        return users;
    }

    /// The user is checked again, because another command may have run during the prompt.
    void make(boolean withUser, UnaryOperator<UsersFile> change, PrintWriter err)
            throws IOException {
        stored.change(users -> change.apply(require(users, withUser)), err);
        Deadline end = Deadline.after(RELOAD);
        for (LocalNode node : nodes) {
            awaitReload(node, end);
        }
        WaitNotice.end();
    }

    // The file is read each time: a later change by another command includes this one.
    private void awaitReload(LocalNode node, Deadline end) throws IOException {
        WaitNotice.waitFor(node.name() + " to read the users file");
        while (NodeSearch.anyRuns(List.of(node))
                && !checksumOn(node).equals(Optional.of(stored.read().checksum()))) {
            if (!end.pause(PERIOD)) {
                throw new OutcomeUnknownException(
                        "%s is changed, but %s does not use it after %s s; see %s"
                                .formatted(
                                        stored.path(),
                                        node.name(),
                                        RELOAD.toSeconds(),
                                        node.log()));
            }
        }
    }

    private static Optional<Long> checksumOn(LocalNode node) {
        return NodeMetrics.of(node)
                .map(metrics -> metrics.values().get("proglog_kafka_users_checksum"));
    }
}
