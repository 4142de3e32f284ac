package proglog.cli.local;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import proglog.cli.terminal.CommandContext;
import proglog.grpc.cli.WaitNotice;
import proglog.kafka.network.UsersFile;
import proglog.text.ShellCommand;
import proglog.text.StandardOutput;
import proglog.text.VisibleText;
import proglog.topics.v1.ChangeUserRequest.Step;
import proglog.topics.v1.ListAccessResponse;
import proglog.topics.v1.RuleLine;

/// `proglog user`: manages the users who log in on Kafka's port with a password.
@Command(
        name = "user",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "<command>",
        description =
                "Manages the users who log in on Kafka's port with SASL. A user's name is the"
                    + " principal in the ACL. The cluster stores the users, and a change returns"
                    + " when every node uses it. With --file, the commands act on a users file.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:done",
            "1:the cluster is unavailable, or the file is invalid or cannot be written",
            "2:wrong usage, an invalid name or password, no such user, or the user exists",
            "3:the change may be stored, or a node has not confirmed it",
            "4:not permitted"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./proglog user add billing",
            "  ./proglog user passwd billing --keep-old < password.txt",
            "  ./proglog user retire billing",
            "  ./proglog user delete billing",
            "  ./proglog user list --file acl/users.scram"
        })
public final class UserCommand {

    private static final String PASSWORD =
            " The password is read from a prompt, or from standard input.";

    private UserCommand() {}

    public static CommandLine commandLine(CommandContext context) {
        return new CommandLine(new UserCommand())
                .addSubcommand(new Add(context))
                .addSubcommand(new Passwd(context))
                .addSubcommand(new Retire(context))
                .addSubcommand(new Delete(context))
                .addSubcommand(new ListAll(context));
    }

    @Command(name = "add", description = "Adds a user." + PASSWORD)
    private static final class Add extends OneUserCommand {

        Add(CommandContext context) {
            super(context);
        }

        @Override
        void inCluster(ClusterAccess cluster, Optional<ListAccessResponse.User> user)
                throws IOException {
            if (user.isPresent()) {
                throw new IllegalArgumentException(
                        "the user '%s' exists; proglog user passwd changes the password"
                                .formatted(name()));
            }
            var _ = send(cluster, Step.STEP_ADD, password());
            out().printf("added the user %s to %s%n", name(), cluster.name());
            printEarlierRules(cluster);
            advice().printForCluster(addressed(ShellCommand.of("./proglog acl add")), out());
        }

        @Override
        void inFile(UsersFileChange file) throws IOException {
            boolean isNew = !file.stored().hasContents();
            var _ = file.require(file.stored().read(), false);
            String password = password();
            file.make(false, users -> users.with(name(), password), err());
            out().printf("added the user %s to %s%n", name(), file.stored().path());
            UserAdvice.ofOtherCluster(name()).printForFile(out());
            if (isNew) {
                out().printf(
                                "only %s can read the file; if a node runs as another user, chown"
                                        + " it%n",
                                Files.getOwner(file.stored().path()).getName());
            }
        }

        // They may be those of a deleted user.
        private void printEarlierRules(ClusterAccess cluster) {
            for (RuleLine rule : cluster.list().getRulesList()) {
                if (rule.getPrincipal().equals(name())) {
                    out().println(
                                    VisibleText.line(
                                            "it has the stored rule '%s %s %s' already"
                                                    .formatted(
                                                            name(),
                                                            rule.getObject(),
                                                            rule.getAction())));
                }
            }
        }

        private UserAdvice advice() throws IOException {
            if (!isLocal()) {
                return UserAdvice.ofOtherCluster(name());
            }
            if (Files.exists(directory().certificates().resolve(name() + ".pem"))) {
                out().printf(
                                "the certificate %s.pem has the same name, so both have the same"
                                        + " permissions%n",
                                name());
            }
            return UserAdvice.ofLocalCluster(name(), directory(), plan());
        }
    }

    @Command(
            name = "passwd",
            description =
                    "Changes a password, which ends the connections that have logged in with"
                            + " another."
                            + PASSWORD)
    private static final class Passwd extends OneUserCommand {

        @Option(
                names = "--keep-old",
                description =
                        "Accept the present password as well, until user retire. No connection"
                                + " ends.")
        private boolean keepsOld;

        Passwd(CommandContext context) {
            super(context);
        }

        @Override
        void inCluster(ClusterAccess cluster, Optional<ListAccessResponse.User> user)
                throws IOException {
            if (!require(cluster, user).getIsStored() && !keepsOld && isLocal()) {
                inFile(file());
                return;
            }
            boolean hasChanged =
                    send(cluster, keepsOld ? Step.STEP_ROTATE : Step.STEP_REPLACE, password());
            out().printf(
                            hasChanged
                                    ? "changed the password of %s in %s%n"
                                    : "%s already has this password in %s%n",
                            name(),
                            cluster.name());
            if (hasChanged && keepsOld) {
                out().printf(
                                "the old password works, too; when all clients have the new one:"
                                        + " %s%n",
                                addressed(
                                        ShellCommand.of("./proglog user retire").argument(name())));
            }
        }

        @Override
        void inFile(UsersFileChange file) throws IOException {
            if (keepsOld) {
                throw needsCluster();
            }
            var _ = file.require(file.stored().read(), true);
            String password = password();
            file.make(true, users -> users.with(name(), password), err());
            out().printf("changed the password of %s in %s%n", name(), file.stored().path());
        }
    }

    private static RuntimeException needsCluster() {
        return new IllegalArgumentException(
                "a users file holds one password for each user; only a running cluster can store"
                        + " two");
    }

    @Command(
            name = "retire",
            description =
                    "Stops accepting the password that passwd --keep-old has kept, and ends its"
                            + " connections.")
    private static final class Retire extends OneUserCommand {

        Retire(CommandContext context) {
            super(context);
        }

        @Override
        void inCluster(ClusterAccess cluster, Optional<ListAccessResponse.User> user) {
            var _ = require(cluster, user);
            boolean hasChanged = send(cluster, Step.STEP_RETIRE, "");
            out().printf(
                            hasChanged
                                    ? "retired the old password of %s in %s%n"
                                    : "%s has no old password in %s%n",
                            name(),
                            cluster.name());
        }

        @Override
        void inFile(UsersFileChange file) {
            throw needsCluster();
        }
    }

    @Command(name = "delete", description = "Deletes a user, which ends the user's connections.")
    private static final class Delete extends OneUserCommand {

        Delete(CommandContext context) {
            super(context);
        }

        // The file comes first, because its password would count again without the stored user.
        @Override
        void inCluster(ClusterAccess cluster, Optional<ListAccessResponse.User> user)
                throws IOException {
            cluster.removing(() -> require(cluster, user));
            boolean isStored = user.orElseThrow().getIsStored();
            boolean isInLocalFile = isLocal() && file().hasUser();
            if (isInLocalFile) {
                inFile(file());
            }
            if (isStored || !isInLocalFile) {
                var _ = send(cluster, Step.STEP_DELETE, "");
                report(cluster.name());
            }
        }

        @Override
        void inFile(UsersFileChange file) throws IOException {
            var _ = file.require(file.stored().read(), true);
            file.make(true, users -> users.without(name()), err());
            report(file.stored().path().toString());
        }

        private void report(String place) {
            out().printf(
                            "deleted the user %s from %s; the ACL's rules for that name still apply"
                                    + " to a certificate or a new user, until: %s%n",
                            name(),
                            place,
                            addressed(
                                    ShellCommand.of("./proglog acl remove")
                                            .argument(name())
                                            .option("--all")));
        }
    }

    @Command(
            name = "list",
            description =
                    "Prints the names of the users, one on each line. Standard error names those"
                            + " that have more than one password, or not both SCRAM mechanisms.")
    private static final class ListAll extends UsersCommand {

        ListAll(CommandContext context) {
            super(context);
        }

        @Override
        public Integer call() throws IOException {
            if (actsOnFile()) {
                UsersOnDisk file = onDisk();
                (isLocal() ? file.read() : UsersFile.read(file.path()))
                        .names()
                        .forEach(out()::println);
            } else {
                try (ClusterAccess cluster = connect()) {
                    print(cluster.listToShow());
                }
            }
            StandardOutput.requireWritten(out());
            return ExitCode.OK;
        }

        private static List<String> passwords(ListAccessResponse.User user) {
            List<String> notes = new ArrayList<>();
            if (user.getIsStored() && user.getIsInFile()) {
                notes.add("is stored in the cluster; delete its line from the nodes' users files");
            }
            if (user.getHasOldPassword()) {
                notes.add("also has an old password, until user retire");
            }
            if (user.getMechanismsCount() == 1) {
                notes.add("logs in only with %s and PLAIN".formatted(user.getMechanisms(0)));
            }
            if (user.getMayHaveSeveralPasswords()) {
                notes.add(
                        "may have two passwords, because %s were set one by one; PLAIN accepts both, and user passwd leaves one"
                                .formatted(String.join(" and ", user.getMechanismsList())));
            }
            return notes;
        }

        private void print(ListAccessResponse all) throws IOException {
            WaitNotice.end();
            for (ListAccessResponse.User user : all.getUsersList()) {
                out().println(user.getName());
                out().flush();
                passwords(user)
                        .forEach(note -> err().printf("proglog: %s %s%n", user.getName(), note));
                err().flush();
            }
            if (isLocal()
                    && !onDisk().hasContents()
                    && all.getUsersList().stream().anyMatch(ListAccessResponse.User::getIsInFile)) {
                err().printf(
                                "proglog: %s is missing; a running node accepts its users until"
                                        + " that node stops%n",
                                onDisk().path());
            }
            err().flush();
        }
    }
}
