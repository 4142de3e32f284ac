package proglog.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Unmatched;
import proglog.Deadline;
import proglog.OutcomeUnknownException;
import proglog.StandardOutput;
import proglog.agent.Setting;
import proglog.grpc.WaitNotice;
import proglog.kafka.UsersFile;

/// `proglog user`: manages the users who log in on Kafka's port with a password.
@Command(
        name = "user",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "<command>",
        description =
                "Manages the users who log in on Kafka's port with SASL. A user's name is the"
                        + " principal in the ACL. Without --file, the commands act on the local"
                        + " cluster, and return when its running nodes use the change.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:done",
            "1:there is no cluster, or the file is invalid or cannot be written",
            "2:wrong usage, an invalid name or password, no such user, or the user exists",
            "3:the file is changed, but a running node does not use it yet"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./proglog user add billing",
            "  ./proglog user passwd billing < password.txt",
            "  ./proglog user delete billing",
            "  ./proglog user list --file acl/users.scram"
        })
final class UserCommand {

    private static final String PASSWORD =
            " The password is read from a prompt, or from standard input.";
    private static final Duration RELOAD = Duration.ofSeconds(30);
    private static final Duration PERIOD = Duration.ofMillis(100);

    private UserCommand() {}

    static CommandLine commandLine(CommandContext context) {
        return new CommandLine(new UserCommand())
                .addSubcommand(new Add(context))
                .addSubcommand(new Passwd(context))
                .addSubcommand(new Delete(context))
                .addSubcommand(new ListAll(context));
    }

    private abstract static class OfFile extends LocalCommand {

        @Option(
                names = "--file",
                paramLabel = "<file>",
                description = "The users file. Default: that of the cluster of ./proglog up.")
        private Optional<Path> file = Optional.empty();

        OfFile(CommandContext context) {
            super(context);
        }

        boolean isOfCluster() {
            return file.isEmpty();
        }

        StoredUsers stored() throws IOException {
            if (file.isPresent()) {
                return new StoredUsers(file.get().toAbsolutePath());
            } else if (directory().plan().isEmpty()) {
                throw new IOException(
                        ("no cluster in %s; create one with ./proglog up, or name a users file"
                                        + " with --file")
                                .formatted(directory().path()));
            }
            return new StoredUsers(directory().users());
        }
    }

    private abstract static class OfOneUser extends OfFile {

        @Parameters(index = "0", paramLabel = "<name>", description = "The name of the user.")
        private String name = "";

        // The usual message would print a password that was given as an argument.
        @Unmatched private List<String> unmatched = new ArrayList<>();

        OfOneUser(CommandContext context) {
            super(context);
        }

        String name() {
            return name;
        }

        /// The file, which must have the user or must lack the user.
        StoredUsers stored(boolean withUser) throws IOException {
            if (!unmatched.isEmpty()) {
                throw new IllegalArgumentException(
                        "the command takes only a name and --file; a password comes from the"
                                + " prompt or from standard input");
            }
            UsersFile.requireName(name);
            StoredUsers stored = stored();
            if (isOfCluster() && !servesPasswords(plan())) {
                throw new IllegalArgumentException(
                        "passwords need Kafka's port with TLS, so the cluster needs the engine"
                                + " jraft and PROGLOG_KAFKA_PLAINTEXT=false");
            }
            var _ = require(stored, stored.read(), withUser);
            return stored;
        }

        private static boolean servesPasswords(ClusterPlan plan) {
            return plan.servesKafka()
                    && !Boolean.parseBoolean(plan.settings().get(Setting.KAFKA_PLAINTEXT));
        }

        private UsersFile require(StoredUsers stored, UsersFile users, boolean withUser) {
            if (users.names().contains(name) != withUser) {
                throw new IllegalArgumentException(
                        withUser
                                ? "no user '%s' in %s".formatted(name, stored.path())
                                : "the user '%s' exists; proglog user passwd changes the password"
                                        .formatted(name));
            }
            return users;
        }

        UnaryOperator<UsersFile> newPassword() throws IOException {
            WaitNotice.end();
            String password = PasswordInput.read(name, context().terminal().in());
            return users -> users.with(name, password);
        }

        /// Changes the file, and waits for the local cluster's nodes. The user is checked again,
        /// because another command may have run during the prompt.
        void change(StoredUsers stored, boolean withUser, UnaryOperator<UsersFile> change)
                throws IOException {
            stored.change(users -> change.apply(require(stored, users, withUser)), err());
            if (isOfCluster()) {
                Deadline end = Deadline.after(RELOAD);
                for (LocalNode node : directory().nodes()) {
                    awaitReload(stored, node, end);
                }
            }
            WaitNotice.end();
        }

        // The file is read each time: a later change by another command includes this one.
        private void awaitReload(StoredUsers stored, LocalNode node, Deadline end)
                throws IOException {
            WaitNotice.waitFor(node.name() + " to read the users file");
            while (RunningNode.find(node).isPresent()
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

        int done() {
            if (!isOfCluster()) {
                out().printf("every node needs this file, and reloads it within a second%n");
            }
            out().flush();
            return ExitCode.OK;
        }
    }

    @Command(
            name = "add",
            mixinStandardHelpOptions = true,
            description = "Adds a user, and creates the file if it is missing." + PASSWORD)
    private static final class Add extends OfOneUser {

        Add(CommandContext context) {
            super(context);
        }

        @Override
        public Integer call() throws IOException {
            StoredUsers stored = stored(false);
            boolean isNew = !stored.hasContents();
            change(stored, false, newPassword());
            out().printf("added the user %s to %s%n", name(), stored.path());
            if (isOfCluster()
                    && Files.exists(directory().certificates().resolve(name() + ".pem"))) {
                out().printf(
                                "the certificate %s.pem has the same name, so both have the same"
                                        + " permissions%n",
                                name());
            }
            printNextSteps();
            if (isNew && !isOfCluster()) {
                out().printf(
                                "only %s can read the file; if a node runs as another user, chown"
                                        + " it%n",
                                Files.getOwner(stored.path()).getName());
            }
            return done();
        }

        private void printNextSteps() throws IOException {
            String servers =
                    isOfCluster()
                            ? new KafkaClientFiles(directory(), plan()).servers()
                            : "bootstrap.servers=<host>:<kafka-port>";
            // Properties files take a backslash for an escape.
            String authority =
                    isOfCluster()
                            ? directory()
                                    .certificates()
                                    .resolve("ca.pem")
                                    .toString()
                                    .replace('\\', '/')
                            : "ca.pem";
            """
            grant permissions in %2$s, such as:
              p, %1$s, logs/orders, produce
              p, %1$s, logs/orders, consume
              p, %1$s, groups/%1$s, consume
            properties of a Java client:
              %3$s
              security.protocol=SASL_SSL
              sasl.mechanism=SCRAM-SHA-512
              sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required \
            username="%1$s" password="<password>";
              ssl.truststore.type=PEM
              ssl.truststore.location=%4$s
            properties of kcat and librdkafka:
              %3$s
              security.protocol=SASL_SSL
              sasl.mechanism=SCRAM-SHA-512
              sasl.username=%1$s
              sasl.password=<password>
              ssl.ca.location=%4$s
            """
                    .formatted(
                            name(),
                            isOfCluster() ? directory().accessPolicy() : "the ACL of every node",
                            servers,
                            authority)
                    .lines()
                    .forEach(out()::println);
        }
    }

    @Command(
            name = "passwd",
            mixinStandardHelpOptions = true,
            description = "Changes a password, which ends the user's connections." + PASSWORD)
    private static final class Passwd extends OfOneUser {

        Passwd(CommandContext context) {
            super(context);
        }

        @Override
        public Integer call() throws IOException {
            change(stored(true), true, newPassword());
            out().printf("changed the password of %s%n", name());
            return done();
        }
    }

    @Command(
            name = "delete",
            mixinStandardHelpOptions = true,
            description = "Deletes a user, which ends the user's connections.")
    private static final class Delete extends OfOneUser {

        Delete(CommandContext context) {
            super(context);
        }

        @Override
        public Integer call() throws IOException {
            change(stored(true), true, users -> users.without(name()));
            out().printf(
                            "deleted the user %s; the ACL's rules for that name still apply to a"
                                    + " certificate or a new user%n",
                            name());
            return done();
        }
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description = "Prints the names of the users, one on each line.")
    private static final class ListAll extends OfFile {

        ListAll(CommandContext context) {
            super(context);
        }

        @Override
        public Integer call() throws IOException {
            StoredUsers stored = stored();
            UsersFile users = isOfCluster() ? stored.read() : UsersFile.read(stored.path());
            users.names().forEach(out()::println);
            StandardOutput.requireWritten(out());
            return ExitCode.OK;
        }
    }
}
