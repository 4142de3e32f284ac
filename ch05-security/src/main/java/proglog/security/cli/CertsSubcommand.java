package proglog.security.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import proglog.text.VisibleText;

/// Base class of the commands below `proglog certs`, which work on the same directory. A failure is
/// one line and exit code 1.
@Command(mixinStandardHelpOptions = true, footerHeading = "%nExamples:%n")
abstract class CertsSubcommand implements Callable<Integer> {

    static final int FAILED = 1;

    // It becomes a part of file names.
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][-A-Za-z0-9._@]{0,62}");
    private static final List<String> TAKEN = List.of(CertificateAuthority.FILE, "server", "peer");

    private final CertsCommand certs;

    @Spec private CommandSpec spec = CommandSpec.create();

    CertsSubcommand(CertsCommand certs) {
        this.certs = certs;
    }

    /// Does what the command is for, and returns its exit code.
    abstract int run() throws IOException;

    @Override
    public final Integer call() {
        return execute(
                spec,
                () -> {
                    refuseEarlierOptions();
                    return run();
                });
    }

    /// What a command does; returns its exit code.
    @FunctionalInterface
    interface Work {

        int run() throws IOException;
    }

    /// Does `work` for `command`, which is `certs` itself or one below it.
    static int execute(CommandSpec command, Work work) {
        CommandLine line = command.commandLine();
        try {
            int exitCode = work.run();
            line.getOut().flush();
            return exitCode;
        } catch (IllegalArgumentException mistake) {
            throw new ParameterException(line, String.valueOf(mistake.getMessage()), mistake);
        } catch (IOException failure) {
            warn(line, String.valueOf(failure.getMessage()));
            return FAILED;
        }
    }

    // `certs --host a node b` would make a certificate without the host.
    private void refuseEarlierOptions() {
        CommandSpec parent = spec.parent();
        for (OptionSpec option : parent.commandLine().getParseResult().matchedOptions()) {
            if (!option.longestName().equals(CertsCommand.DIRECTORY)) {
                throw new IllegalArgumentException(
                        "%s must come after '%s'".formatted(option.longestName(), spec.name()));
            }
        }
    }

    /// The directory with the CA and everything it has signed.
    final Path directory() {
        return certs.directory();
    }

    final Instant now() {
        return certs.now();
    }

    final PrintWriter out() {
        return spec.commandLine().getOut();
    }

    final void print(List<String> lines) {
        lines.forEach(line -> out().println(VisibleText.brief(line)));
    }

    /// Prints a line to standard error.
    final void warn(String text) {
        warn(spec.commandLine(), text);
    }

    private static void warn(CommandLine line, String text) {
        line.getErr().println("proglog certs: " + VisibleText.brief(text));
    }

    /// The CA in the directory, which must not have expired.
    final CertificateAuthority authority() throws IOException {
        CertificateAuthority found = CertificateAuthority.open(directory());
        Instant end = found.identity().expiry();
        if (end.isBefore(now())) {
            throw new IOException(
                    "the CA expired at %s; renew it first, with ./proglog certs renew"
                            .formatted(end));
        }
        return found;
    }

    /// `name`, if files can be called after it.
    static String requireName(String name) {
        if (!NAME.matcher(name).matches() || name.endsWith("-key") || TAKEN.contains(name)) {
            throw new IllegalArgumentException(
                    ("'%s' cannot be a name: it needs 1 to 63 letters, digits, dots, hyphens,"
                         + " underscores or @, does not end in -key, and is not one of %s")
                            .formatted(name, String.join(", ", TAKEN)));
        }
        return name;
    }

    /// The names and addresses that these texts are.
    static List<HostName> hosts(List<String> texts) {
        try {
            return texts.stream().map(HostName::of).distinct().toList();
        } catch (IllegalArgumentException mistake) {
            throw new IllegalArgumentException("--host " + mistake.getMessage(), mistake);
        }
    }

    /// A command line for each command below `certs`.
    static void addAll(CommandLine line, CertsCommand certs) {
        line.addSubcommand(new AuthorityCertsCommand(certs))
                .addSubcommand(new NodeCertsCommand(certs))
                .addSubcommand(new ClientCertsCommand(certs))
                .addSubcommand(new RenewCertsCommand(certs))
                .addSubcommand(new ListCertsCommand(certs))
                .addSubcommand(new BrowserCertsCommand(certs));
    }
}
