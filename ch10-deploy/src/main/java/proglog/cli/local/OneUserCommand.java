package proglog.cli.local;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Unmatched;
import proglog.LogUnavailableException;
import proglog.agent.Setting;
import proglog.cli.node.ClusterPlan;
import proglog.cli.terminal.CommandContext;
import proglog.grpc.cli.WaitNotice;
import proglog.kafka.network.UsersFile;
import proglog.security.PrincipalName;
import proglog.topics.v1.ChangeUserRequest;
import proglog.topics.v1.ChangeUserRequest.Step;
import proglog.topics.v1.ListAccessResponse;

/// Base class of the commands that change one user.
abstract class OneUserCommand extends UsersCommand {

    @Parameters(index = "0", paramLabel = "<name>", description = "The name of the user.")
    private String name = "";

    // The usual message would print a password that was given as an argument.
    @Unmatched private List<String> unmatched = new ArrayList<>();

    OneUserCommand(CommandContext context) {
        super(context);
    }

    /// @param user as the cluster knows it
    abstract void inCluster(ClusterAccess cluster, Optional<ListAccessResponse.User> user)
            throws IOException;

    abstract void inFile(UsersFileChange file) throws IOException;

    @Override
    public Integer call() throws IOException {
        if (!unmatched.isEmpty()) {
            throw new IllegalArgumentException(
                    "the command takes only a name and the options of --help; a password comes from"
                            + " the prompt or from standard input");
        }
        UsersFile.requireName(name());
        if (isLocal() && !servesPasswords(plan())) {
            throw new IllegalArgumentException(
                    "passwords need Kafka's port with TLS, so the cluster needs the engine"
                            + " jraft and PROGLOG_KAFKA_PLAINTEXT=false");
        }
        if (isStopped()) { // a user that it stores would keep its password, whatever the file says
            throw new LogUnavailableException(
                    "the local cluster is stopped, so its users cannot be changed; start it with"
                            + " ./proglog up");
        }
        if (actsOnFile()) {
            inFile(file());
        } else {
            try (ClusterAccess cluster = connect()) {
                inCluster(
                        cluster,
                        cluster.list().getUsersList().stream()
                                .filter(user -> user.getName().equals(name()))
                                .findAny());
            }
        }
        if (namesFile()) {
            out().printf("every node needs this file, and reloads it within a second%n");
        }
        out().flush();
        return ExitCode.OK;
    }

    private static boolean servesPasswords(ClusterPlan plan) {
        return plan.servesKafka()
                && (!Boolean.parseBoolean(plan.settings().get(Setting.KAFKA_PLAINTEXT))
                        || !plan.settings().getOrDefault(Setting.KAFKA_LISTENERS, "").isBlank());
    }

    /// The user's name, which may have been given as Kafka spells a principal.
    String name() {
        return PrincipalName.of(name);
    }

    String password() throws IOException {
        WaitNotice.end();
        return PasswordInput.read(name(), context().terminal().in());
    }

    UsersFileChange file() throws IOException {
        return new UsersFileChange(onDisk(), isLocal() ? directory().nodes() : List.of(), name());
    }

    ListAccessResponse.User require(ClusterAccess cluster, Optional<ListAccessResponse.User> user) {
        return user.orElseThrow(() ->
                new IllegalArgumentException(
                        "no user '%s' in %s".formatted(name(), cluster.name())));
    }

    /// Returns whether anything has changed.
    boolean send(ClusterAccess cluster, Step step, String password) {
        boolean hasChanged =
                cluster.change(
                        ChangeUserRequest.newBuilder()
                                .setName(name())
                                .setStep(step)
                                .setPassword(password)
                                .build());
        WaitNotice.end();
        return hasChanged;
    }
}
