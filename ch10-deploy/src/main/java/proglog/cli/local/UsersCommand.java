package proglog.cli.local;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;
import proglog.cli.remote.ServerOptions;
import proglog.cli.terminal.CommandContext;
import proglog.text.ShellCommand;

/// Base class of the commands for users. It decides whether they act on a cluster or on a file.
abstract class UsersCommand extends LocalCommand {

    @Option(
            names = "--file",
            paramLabel = "<file>",
            description = "Act on this users file, and not on a cluster.")
    private Optional<Path> file = Optional.empty();

    @Mixin private final ServerOptions server;
    @Spec private CommandSpec command = CommandSpec.create();

    UsersCommand(CommandContext context) {
        super(context);
        server = new ServerOptions(context);
    }

    /// Whether the command acts on a users file. Tells the user if it does so only because the
    /// local cluster is stopped.
    boolean actsOnFile() throws IOException {
        if (file.isPresent() && !serverOptions().isEmpty()) {
            throw new IllegalArgumentException(
                    "give either --file, or the options that address a cluster");
        }
        if (isStopped()) {
            err().printf(
                            "proglog: the local cluster is stopped, so this is about %s and not"
                                    + " about the users that the cluster stores%n",
                            directory().users());
            err().flush();
        }
        return file.isPresent() || isStopped();
    }

    /// Whether the command is about the cluster of `proglog up`, and that does not run.
    boolean isStopped() throws IOException {
        return file.isEmpty()
                && !server.namesAddress()
                && directory().plan().isPresent()
                && !server.isLocal();
    }

    boolean namesFile() {
        return file.isPresent();
    }

    /// Whether the command is about the cluster of `proglog up`.
    boolean isLocal() throws IOException {
        return file.isEmpty() && (isStopped() || server.isLocal());
    }

    /// The file that the command names, or that of the local cluster.
    UsersOnDisk onDisk() {
        return new UsersOnDisk(file.map(Path::toAbsolutePath).orElseGet(directory()::users));
    }

    ClusterAccess connect() throws IOException {
        return ClusterAccess.connect(server, directory(), err());
    }

    /// `other`, addressed to the cluster of this command.
    ShellCommand addressed(ShellCommand other) {
        ShellCommand addressed = other;
        for (String option : serverOptions()) {
            addressed =
                    addressed.option(
                            option, parsed().matchedOption(option).stringValues().getLast());
        }
        return addressed;
    }

    private List<String> serverOptions() {
        return Stream.of("--addr", "--certs", "--as").filter(parsed()::hasMatchedOption).toList();
    }

    private ParseResult parsed() {
        return command.commandLine().getParseResult();
    }
}
