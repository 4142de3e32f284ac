package proglog.cli.node;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import proglog.agent.AgentConfig;
import proglog.agent.Configuration;
import proglog.agent.Setting;
import proglog.cli.terminal.CommandContext;
import proglog.text.ShellCommand;

/// `proglog init`: writes the settings file of a node.
@Command(
        name = "init",
        description = {
            "Writes a commented settings file and an ACL for a node on this"
                    + " machine, so that `proglog serve` needs no options. Every setting"
                    + " can be given as an option. The other settings get values for a"
                    + " machine that runs one node. The addresses in --start-join-addrs"
                    + " need no port. Existing files are not overwritten."
        },
        exitCodeList = {
            "1:the settings file exists, or cannot be written",
            "2:unknown setting or invalid value"
        },
        footer = {
            "  proglog init --node-name a --advertise-addr 10.0.0.1 --start-join-addrs"
                    + " 10.0.0.2,10.0.0.3 --bootstrap",
            "  proglog serve"
        })
public final class InitCommand extends SettingsCommand {

    private final CommandContext context;
    private Map<Setting, String> values = Map.of(); // from read to run
    private Path file = Path.of(Setting.CONFIG_FILE.fallback());

    private InitCommand(CommandContext context) {
        this.context = context;
    }

    /// The command, for use as a subcommand of `proglog`.
    public static CommandLine commandLine(CommandContext context) {
        return commandLine(new InitCommand(context));
    }

    @Override
    Configuration read(Map<Setting, String> flags) {
        Map<Setting, String> given = new EnumMap<>(Setting.class);
        given.putAll(flags);
        file =
                Optional.ofNullable(given.remove(Setting.CONFIG_FILE))
                        .map(Path::of)
                        .orElse(file)
                        .toAbsolutePath()
                        .normalize();
        values = new HostSettings(given, folder()).all();
        return Configuration.withoutFile(values, Map.of());
    }

    private Path folder() {
        return Optional.ofNullable(file.getParent()).orElse(file);
    }

    @Override
    public void run(Configuration settings) throws IOException {
        AgentConfig node = AgentConfig.of(settings); // rejects invalid values
        try {
            Files.createDirectories(folder());
            Files.writeString(
                    file, new SettingsTemplate(values).text(), StandardOpenOption.CREATE_NEW);
        } catch (FileAlreadyExistsException there) {
            throw new IOException(
                    "%s exists and is not overwritten".formatted(there.getFile()), there);
        }
        print("wrote " + file);
        SuppliedAcl.of(context).copyTo(node.access().model(), node.access().policy());
        printNextSteps(node);
    }

    private void printNextSteps(AgentConfig node) {
        Path certificates = folder().resolve("certs");
        if (Files.notExists(node.peer().certificate())) {
            String host =
                    Optional.ofNullable(values.get(Setting.ADVERTISE_ADDR)).orElse("localhost");
            print(
                    "next: make certificates with %s, and copy them to %s"
                            .formatted(
                                    ShellCommand.of("./proglog certs node")
                                            .argument(node.node().self().name())
                                            .option("--host", host),
                                    certificates));
        }
        Path usual = Path.of(Setting.CONFIG_FILE.fallback()).toAbsolutePath().normalize();
        ShellCommand serve = ShellCommand.of("./proglog serve");
        print("next: " + (file.equals(usual) ? serve : serve.option("--config-file", file)));
    }
}
