package proglog.cli.node;

import java.io.IOException;
import java.util.HexFormat;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import proglog.agent.AgentConfig;
import proglog.agent.Configuration;
import proglog.agent.Given;
import proglog.agent.Setting;
import proglog.text.VisibleText;

/// `proglog config`: prints the effective settings and their origins.
@Command(
        name = "config",
        description = {
            "Prints every setting as `proglog serve` would use it, with its origin: an option, the"
                + " environment, a line of the file, or the default. The output is a valid file for"
                + " --config-file, except that it leaves out passwords. Starts no node."
        },
        exitCodeList = {"1:the output cannot be written", "2:unknown setting or invalid value"},
        footer = {"  proglog config", "  proglog config --config-file b.yaml | grep -v default"})
public final class ConfigCommand extends SettingsCommand {

    /// The command, for use alone or as a subcommand of `proglog`.
    public static CommandLine commandLine() {
        return commandLine(new ConfigCommand());
    }

    @Override
    public void run(Configuration settings) throws IOException {
        var _ = AgentConfig.of(settings); // rejects invalid values
        for (Setting setting : Setting.values()) {
            if (setting != Setting.CONFIG_FILE) {
                print(line(setting, settings.given(setting)));
            }
        }
        requirePrinted();
    }

    private static String line(Setting setting, Given given) {
        String shown = setting.type().withoutSecrets(given.text());
        return "%-50s # %s".formatted(line(setting, shown), given.origin());
    }

    /// The line of a settings file that gives `setting` this value.
    static String line(Setting setting, String value) {
        return setting.key() + ": " + (isPlain(value) ? value : quoted(value));
    }

    /// `text` as a quoted scalar of YAML.
    static String quoted(Object text) {
        String plain = text.toString();
        return VisibleText.line(plain).equals(plain)
                ? "'" + plain.replace("'", "''") + "'"
                : plain.codePoints()
                        .mapToObj(ConfigCommand::escaped)
                        .collect(Collectors.joining("", "\"", "\""));
    }

    // Only between double quotes does YAML have escapes.
    private static String escaped(int character) {
        String plain = Character.toString(character);
        if (character == '"' || character == '\\') {
            return "\\" + plain;
        }
        if (VisibleText.line(plain).equals(plain)) {
            return plain;
        }
        return Character.isBmpCodePoint(character)
                ? "\\u" + HexFormat.of().toHexDigits((char) character)
                : "\\U" + HexFormat.of().toHexDigits(character);
    }

    private static boolean isPlain(String text) {
        return text.matches("[-A-Za-z0-9./_]+") && !text.equalsIgnoreCase("null");
    }
}
