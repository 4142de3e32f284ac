package proglog.cli.node;

import java.io.IOException;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;
import proglog.CommitLogException;
import proglog.agent.Configuration;
import proglog.agent.Setting;
import proglog.agent.SettingType;
import proglog.agent.StartFailure;
import proglog.text.StandardOutput;
import proglog.text.VisibleText;

/// Base class of the commands that take all settings of a node as options. An invalid setting ends
/// a command with exit code 2, any other failure with 1; the message is one line.
@Command(
        mixinStandardHelpOptions = true,
        sortOptions = false,
        exitCodeListHeading = "%nExit codes:%n",
        footerHeading = "%nExamples:%n")
public abstract class SettingsCommand implements Callable<Integer> {

    @Spec private CommandSpec spec = CommandSpec.create();

    /// `command`, with all settings as options.
    public static CommandLine commandLine(SettingsCommand command) {
        CommandSpec spec = CommandSpec.forAnnotatedObject(command);
        for (Setting setting : Setting.values()) {
            spec.addOption(option(setting));
        }
        return new CommandLine(spec);
    }

    private static OptionSpec option(Setting setting) {
        boolean isSwitch = setting.type() == SettingType.SWITCH;
        String[] names =
                setting == Setting.DATA_DIR
                        ? new String[] {"--data-dir", "--data"}
                        : new String[] {"--" + setting.key()};
        OptionSpec.Builder option =
                OptionSpec.builder(names)
                        .type(String.class)
                        .paramLabel(setting.type().label())
                        .arity(isSwitch ? "0..1" : "1")
                        .description(description(setting));
        return isSwitch ? option.fallbackValue("true").build() : option.build();
    }

    private static String description(Setting setting) {
        String text = setting.description();
        String sentence = Character.toUpperCase(text.charAt(0)) + text.substring(1) + ".";
        return setting.fallback().isEmpty()
                ? sentence
                : sentence + " Default: " + setting.fallback() + ".";
    }

    /// The command's own options that set a node's setting.
    public Map<Setting, String> ownFlags() {
        return Map.of();
    }

    /// Merges `flags` with the other sources of settings.
    Configuration read(Map<Setting, String> flags) throws IOException {
        return Configuration.read(flags, System.getenv());
    }

    /// Runs the command.
    public abstract void run(Configuration settings) throws IOException, InterruptedException;

    /// Prints a line to standard output.
    public final void print(String line) {
        spec.commandLine().getOut().println(VisibleText.line(line));
    }

    /// Fails if a printed line was lost.
    final void requirePrinted() throws IOException {
        StandardOutput.requireWritten(spec.commandLine().getOut());
    }

    /// Prints a line to standard error.
    public final void printError(String line) {
        spec.commandLine().getErr().println(VisibleText.line(line));
    }

    @Override
    public final Integer call() throws InterruptedException {
        try {
            run(configuration(spec.commandLine().getParseResult()));
            return ExitCode.OK;
        } catch (IllegalArgumentException failure) {
            printError("proglog: " + StartFailure.reason(failure));
            return ExitCode.USAGE;
        } catch (IOException | CommitLogException failure) {
            printError("proglog: " + StartFailure.reason(failure));
            return ExitCode.SOFTWARE;
        }
    }

    private Configuration configuration(ParseResult command) throws IOException {
        Map<Setting, String> flags = new EnumMap<>(Setting.class);
        flags.putAll(ownFlags());
        for (Setting setting : Setting.values()) {
            String value = command.matchedOptionValue("--" + setting.key(), (String) null);
            if (value != null) {
                flags.put(setting, value);
            }
        }
        return read(flags);
    }
}
