package proglog.cli;

import java.io.Closeable;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.logging.LogManager;
import org.slf4j.helpers.NOP_FallbackServiceProvider;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.UsageMessageSpec;
import proglog.agent.Version;
import proglog.cli.dev.DevCommand;
import proglog.cli.dev.FaultCommand;
import proglog.cli.local.AclCommand;
import proglog.cli.local.DownCommand;
import proglog.cli.local.KillCommand;
import proglog.cli.local.LogsCommand;
import proglog.cli.local.StartCommand;
import proglog.cli.local.StatusCommand;
import proglog.cli.local.UpCommand;
import proglog.cli.local.UserCommand;
import proglog.cli.node.ConfigCommand;
import proglog.cli.node.InitCommand;
import proglog.cli.node.PidFile;
import proglog.cli.node.ServeCommand;
import proglog.cli.node.SettingsCommand;
import proglog.cli.remote.BackupCommand;
import proglog.cli.remote.GroupsCommand;
import proglog.cli.remote.LogOptions;
import proglog.cli.remote.MessageOptions;
import proglog.cli.remote.PartitionCommands;
import proglog.cli.remote.PositionsCommand;
import proglog.cli.remote.RebalanceCommand;
import proglog.cli.remote.RecoverCommand;
import proglog.cli.remote.RestoreCommand;
import proglog.cli.remote.ServerOptions;
import proglog.cli.remote.ServersCommand;
import proglog.cli.remote.TopicCommands;
import proglog.cli.remote.TopicConsumeCommand;
import proglog.cli.remote.TopicOffsetsCommand;
import proglog.cli.terminal.CommandContext;
import proglog.cli.terminal.CommandErrors;
import proglog.grpc.CommandLines;
import proglog.grpc.cli.HealthCommand;
import proglog.grpc.cli.ProduceCommand;
import proglog.grpc.cli.WaitNotice;
import proglog.security.cli.CertsCommand;
import proglog.storage.cli.LogCommand;
import proglog.topics.StoppedTopics;

/// `proglog`: the entry point, with one class for each command.
@Command(
        name = "proglog",
        mixinStandardHelpOptions = true,
        versionProvider = Main.VersionLine.class,
        description = "A replicated commit log: run it, write to it, read from it, operate it.",
        synopsisSubcommandLabel = "<command>",
        exitCodeListHeading = "%nExit codes of all commands:%n",
        exitCodeList = {
            "0:done",
            "1:the command failed and changed nothing: try again later",
            "2:wrong usage",
            "3:the command may have taken effect, wholly or in part",
            "4:not permitted",
            "5:the log does not have that offset",
            "6:the log is corrupt",
            "7:no failure: acl check has found that the ACL denies the request"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./proglog up",
            "  ./proglog topic create orders",
            "  echo hello | ./proglog produce --topic orders",
            "  ./proglog consume --topic orders --follow",
            "  ./proglog produce --help"
        })
public final class Main {

    private Main() {}

    /// Runs one command and exits with its exit code.
    public static void main(String... given) {
        String[] arguments = DevCommand.insteadOfStarter(given);
        boolean isDev = arguments.length > 0 && arguments[0].equals("dev");
        if (isDev) {
            DevJvm.enter(arguments);
        }
        boolean isNode = isDev || (arguments.length > 0 && arguments[0].equals("serve"));
        if (isDev && System.getenv("PROGLOG_LOG_LEVEL") == null) {
            System.setProperty("PROGLOG_LOG_LEVEL", "WARN");
        }
        if (arguments.length > 0 && !isNode) {
            // Standard output is for records. Commands report errors themselves.
            System.setProperty("slf4j.internal.verbosity", "WARN");
            System.setProperty("slf4j.provider", NOP_FallbackServiceProvider.class.getName());
            LogManager.getLogManager().reset(); // gRPC logs there, and so does Netty without SLF4J
        }
        IntSupplier command =
                () -> commandLine(CommandContext.system(), List.of(arguments)).execute(arguments);
        try (Closeable _ = PidFile.lockOwn()) { // never closed: the lock ends with the process
            System.exit(isNode ? command.getAsInt() : WaitNotice.during(command));
        } catch (IOException failure) {
            System.err.println("proglog: " + failure.getMessage());
            System.exit(CommandLine.ExitCode.SOFTWARE);
        }
    }

    /// Prints the version for `--version`.
    static final class VersionLine implements IVersionProvider {

        @Override
        public String[] getVersion() {
            return new String[] {"proglog " + Version.text() + ", serves and speaks log.v1.Log"};
        }
    }

    /// The command line with all commands.
    static CommandLine commandLine(CommandContext context) {
        return commandLine(context, List.of());
    }

    // Adds only the requested subcommand, because creating all of them takes longer than running
    // one.
    static CommandLine commandLine(CommandContext context, List<String> words) {
        SequencedMap<String, Supplier<Object>> commands = commands(context);
        Optional<String> chosen = words.stream().findFirst().filter(commands::containsKey);
        CommandLine line = new CommandLine(new Main());
        commands.forEach((name, command) -> {
            if (chosen.isEmpty() || chosen.get().equals(name)) {
                line.addSubcommand(name, command.get());
            }
        });
        if (chosen.isEmpty()) {
            line.addSubcommand(new CompletionCommand(context));
        }
        context.program()
                .ifPresent(name -> {
                    line.setOut(RenamingWriter.to(line.getOut(), name));
                    line.setErr(RenamingWriter.to(line.getErr(), name));
                });
        CommandErrors errors = new CommandErrors();
        return CommandLines.standard(line)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setParameterExceptionHandler(errors)
                .setExecutionExceptionHandler(errors);
    }

    // Chapter 4 has written the examples of `command` for a server without topics.
    private static CommandLine withTopic(Object command) {
        CommandLine line = new CommandLine(command);
        UsageMessageSpec help = line.getCommandSpec().usageMessage();
        help.footer(
                String.join("\n", help.footer())
                        .replaceAll("/proglog \\w+", "$0 -t orders")
                        .split("\n", -1));
        return line;
    }

    private static SequencedMap<String, Supplier<Object>> commands(CommandContext context) {
        SequencedMap<String, Supplier<Object>> commands = new LinkedHashMap<>();
        commands.put("topic", () -> TopicCommands.commandLine(context));
        commands.put(
                "produce",
                () ->
                        withTopic(
                                new ProduceCommand(
                                        new MessageOptions(context), context.terminal())));
        commands.put(
                "consume",
                () ->
                        withTopic(
                                new TopicConsumeCommand(
                                        new LogOptions(context), context.terminal())));
        commands.put("offsets", () -> withTopic(new TopicOffsetsCommand(new LogOptions(context))));
        commands.put("positions", () -> new PositionsCommand(new LogOptions(context)));
        commands.put("groups", () -> new GroupsCommand(new LogOptions(context)));
        commands.put("servers", () -> new ServersCommand(context));
        commands.put("rebalance", () -> new RebalanceCommand(context));
        commands.put("health", () -> new HealthCommand(new ServerOptions(context)));
        commands.put("dev", () -> new DevCommand(context));
        commands.put("fault", () -> FaultCommand.commandLine(context));
        commands.put("up", () -> new UpCommand(context));
        commands.put("down", () -> new DownCommand(context));
        commands.put("kill", () -> new KillCommand(context));
        commands.put("start", () -> new StartCommand(context));
        commands.put("status", () -> new StatusCommand(context));
        commands.put("logs", () -> new LogsCommand(context));
        commands.put("certs", () -> CertsCommand.commandLine().setCommandName("certs"));
        commands.put("user", () -> UserCommand.commandLine(context));
        commands.put("acl", () -> AclCommand.commandLine(context));
        commands.put(
                "log",
                () ->
                        PartitionCommands.addTo(
                                LogCommand.commandLine(StoppedTopics::unpack).setCommandName("log"),
                                context));
        commands.put("init", () -> InitCommand.commandLine(context));
        commands.put("serve", ServeCommand::commandLine);
        commands.put("config", ConfigCommand::commandLine);
        commands.put("backup", () -> new BackupCommand(context));
        commands.put(
                "restore",
                () -> SettingsCommand.commandLine(new RestoreCommand(context.terminal())));
        commands.put("recover", RecoverCommand::commandLine);
        return commands;
    }
}
