package proglog.storage.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import proglog.LogRecord;
import proglog.OffsetRange;
import proglog.storage.LocalDisk;
import proglog.storage.StoreHeader;
import proglog.text.FailureText;
import proglog.text.StandardOutput;
import proglog.text.VisibleText;

/// `proglog log dump|verify <dir>`: shows the content of a log's files, and verifies it.
@Command(
        name = "proglog log",
        mixinStandardHelpOptions = true,
        version = LogCommand.VERSION,
        description = "Shows the content of a log's files, and finds corruption.",
        synopsisSubcommandLabel = "dump|verify",
        footer =
                "%nBoth commands only read the files. They work on corrupt logs and on logs in"
                        + " use.")
public final class LogCommand {

    static final String VERSION = "reads files of format version " + StoreHeader.VERSION;
    private static final int DAMAGED = 1;
    private static final int UNREADABLE = 3;

    private final BiConsumer<LogRecord, Consumer<NestedRecord>> nested;

    private LogCommand(BiConsumer<LogRecord, Consumer<NestedRecord>> nested) {
        this.nested = nested;
    }

    /// Runs the command line and ends the process with its exit code.
    public static void main(String... arguments) {
        System.exit(commandLine().execute(arguments));
    }

    /// The command, also for use as a subcommand.
    public static CommandLine commandLine() {
        return commandLine((_, _) -> {});
    }

    /// The same, whose `dump` also shows the records that `nested` finds inside a stored one.
    public static CommandLine commandLine(BiConsumer<LogRecord, Consumer<NestedRecord>> nested) {
        return new CommandLine(new LogCommand(nested))
                .setExpandAtFiles(false)
                .setCaseInsensitiveEnumValuesAllowed(true);
    }

    /// The arguments of both commands.
    static final class Common {

        @Spec(Spec.Target.MIXEE)
        private CommandSpec spec = CommandSpec.create();

        @Parameters(paramLabel = "<dir>", description = "The log's directory.")
        private Path directory = Path.of("");

        @Option(
                names = "--output",
                paramLabel = "text|json",
                description = "Text, or one JSON object per line. Default: ${DEFAULT-VALUE}.")
        private Report.Format format = Report.Format.text;

        int run(ReportFilter filter) {
            PrintWriter out = spec.commandLine().getOut();
            PrintWriter err = spec.commandLine().getErr();
            Report report =
                    switch (format) {
                        case text -> new TextReport(out, filter);
                        case json -> new JsonReport(out, filter);
                    };
            try {
                if (LogDirectory.list(directory).isEmpty()) {
                    throw new IOException(
                            "no log: it holds no .store file" + LogDirectory.hintBelow(directory));
                }
                report.begin(directory, LogDirectory.holder(directory));
                boolean quiet = filter.frames() || !VerificationProgress.isTerminal();
                Verification verification =
                        Verification.of(
                                new LocalDisk(),
                                directory,
                                filter.range(),
                                quiet ? report : new VerificationProgress(report, err));
                report.end(verification);
                if (filter.frames()) { // the result of verify is its exit code
                    StandardOutput.requireWritten(out);
                }
                if (findsNothing(filter.range(), verification)) {
                    err.println("the log has no record between --from and --to");
                    return CommandLine.ExitCode.USAGE;
                }
                return exitCode(verification.verdict());
            } catch (IOException failure) {
                err.println(
                        "%s cannot be read: %s"
                                .formatted(
                                        VisibleText.line(directory.toString()), explain(failure)));
                return UNREADABLE;
            } finally {
                out.flush();
            }
        }

        private static boolean findsNothing(OffsetRange wanted, Verification verification) {
            OffsetRange there = verification.offsets();
            return !wanted.equals(Verification.ALL)
                    && verification.verdict() == Verification.Verdict.WHOLE
                    && (wanted.first() >= there.next() || wanted.next() <= there.first());
        }

        private String explain(IOException failure) {
            if (Files.notExists(directory)) {
                return "there is no such directory";
            }
            return Files.isDirectory(directory)
                    ? VisibleText.literal(FailureText.of(failure))
                    : "it is not a directory" + LogDirectory.hintForFile(directory);
        }

        private static int exitCode(Verification.Verdict verdict) {
            return switch (verdict) {
                case WHOLE -> CommandLine.ExitCode.OK;
                case DAMAGED -> DAMAGED;
                case UNREADABLE -> UNREADABLE;
            };
        }
    }

    @Command(
            name = "dump",
            mixinStandardHelpOptions = true,
            version = VERSION,
            exitCodeOnExecutionException = UNREADABLE,
            description = "Lists the segments and frames of a log, and where they are corrupt.",
            exitCodeListHeading = "%nExit codes:%n",
            exitCodeList = {
                "0:no corruption; leftovers of a crash, such as a torn tail, are reported",
                "1:corruption found",
                "2:wrong usage, or the log has none of these offsets",
                "3:something cannot be read, or the output cannot be written"
            },
            footerHeading = "%nExamples:%n",
            footer = {
                "  proglog log dump data",
                "  proglog log dump --records --from 100 --to 110 data",
                "  proglog log dump --output json data | jq 'select(.type == \"frame\")'"
            })
    int dump(
            @Mixin Common common,
            @Option(names = "--records", description = "Print each record's value, escaped.")
                    boolean records,
            @Option(
                            names = "--from",
                            paramLabel = "<offset>",
                            defaultValue = "0",
                            description = "The first offset to show. Default: 0.")
                    long from,
            @Option(
                            names = "--to",
                            paramLabel = "<offset>",
                            defaultValue = "" + Long.MAX_VALUE,
                            description = "Show offsets below this one only. Default: all.")
                    long to) {
        if (from < 0 || to < from) {
            throw new ParameterException(
                    common.spec.commandLine(),
                    "--from %s --to %s is not a range of offsets".formatted(from, to));
        }
        return common.run(new ReportFilter(true, records, new OffsetRange(from, to), nested));
    }

    @Command(
            name = "verify",
            mixinStandardHelpOptions = true,
            version = VERSION,
            exitCodeOnExecutionException = UNREADABLE,
            description = {
                "Verifies every checksum and every index entry of a log. Reports where data is"
                        + " invalid, and whether the cause is corruption or a torn tail."
            },
            exitCodeListHeading = "%nExit codes:%n",
            exitCodeList = {
                "0:no corruption; leftovers of a crash, such as a torn tail, are reported",
                "1:corruption found",
                "2:wrong usage",
                "3:something cannot be read"
            },
            footerHeading = "%nExamples:%n",
            footer = {
                "  proglog log verify data",
                "  proglog log verify data > /dev/null && echo intact",
                "  proglog log verify --output json data | jq 'select(.type == \"finding\")'"
            })
    int verify(@Mixin Common common) {
        return common.run(new ReportFilter(false, false, Verification.ALL, nested));
    }
}
