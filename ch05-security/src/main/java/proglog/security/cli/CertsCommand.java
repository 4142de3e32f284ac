package proglog.security.cli;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;
import proglog.grpc.CommandLines;
import proglog.security.Role;
import proglog.security.cli.CertificateAuthority.Request;
import proglog.text.VisibleText;

/// `proglog certs`: makes a CA and certificates for trying out Proglog. The commands below it sign,
/// renew and list those of a cluster.
@Command(
        name = "proglog certs",
        mixinStandardHelpOptions = true,
        version = "ECDSA on P-256, SHA-256, PKCS#8",
        synopsisSubcommandLabel = "[<command>]",
        description = {
            "Without a command, creates a development CA and certificates for a server, a peer"
                    + " and the clients root and nobody. The commands create and renew the"
                    + " certificates of a cluster on several machines. Keys are readable only by"
                    + " their owner. Existing files are never overwritten, except by renew."
        },
        commandListHeading = "%nCommands:%n",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:made",
            "1:a file exists, or cannot be written; nothing was changed",
            "2:wrong usage"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./proglog certs",
            "  ./proglog certs --dir /etc/proglog --host log.example.com --host 10.0.0.7",
            "  ./proglog certs --days 30",
            "  ./proglog certs authority",
            "  ./proglog certs node a --host 10.0.0.7"
        })
public final class CertsCommand implements Callable<Integer> {

    /// The one option that is also an option of the commands below.
    static final String DIRECTORY = "--dir";

    private static final List<String> LOCAL_HOSTS = List.of("localhost", "127.0.0.1", "::1");

    private final InstantSource clock;

    @Spec private CommandSpec spec = CommandSpec.create();

    @Option(
            names = DIRECTORY,
            paramLabel = "<dir>",
            defaultValue = "certs",
            scope = ScopeType.INHERIT,
            description = "The directory of the CA. Default: ${DEFAULT-VALUE}.")
    private Path directory = Path.of("certs");

    @Option(
            names = "--host",
            paramLabel = "<host>",
            description = {
                "A name or an address of the server, besides localhost, 127.0.0.1 and ::1;"
                        + " repeatable."
            })
    private List<String> hosts = List.of();

    @Mixin private Lifetime lifetime = new Lifetime();

    private CertsCommand(InstantSource clock) {
        this.clock = clock;
    }

    /// Runs the command line and ends the process with its exit code.
    public static void main(String... arguments) {
        System.exit(commandLine().execute(arguments));
    }

    /// The command, also for use below a larger one.
    public static CommandLine commandLine() {
        return commandLine(InstantSource.system());
    }

    static CommandLine commandLine(InstantSource clock) {
        CertsCommand certs = new CertsCommand(clock);
        CommandLine line = new CommandLine(certs);
        CertsSubcommand.addAll(line, certs);
        return CommandLines.standard(line);
    }

    Path directory() {
        return directory;
    }

    Instant now() {
        return clock.instant();
    }

    @Override
    public Integer call() {
        PrintWriter out = spec.commandLine().getOut();
        return CertsSubcommand.execute(
                spec,
                () -> {
                    make().write().forEach(line -> out.println(VisibleText.brief(line)));
                    return CommandLine.ExitCode.OK;
                });
    }

    private CertificateFiles make() {
        Validity validity = lifetime.from(now(), Lifetime.YEAR);
        List<HostName> names = withLocal(hosts);
        var authority = CertificateAuthority.create("Proglog development authority", validity);
        return new CertificateFiles(directory)
                .add(
                        CertificateAuthority.FILE,
                        "the CA; its key signs more certificates",
                        authority.identity())
                .add(
                        "server",
                        "for " + HostName.list(names),
                        authority.issue(new Request("server", Role.SERVER, names, validity)))
                .add(
                        "peer",
                        "a node of the cluster, for " + HostName.list(names),
                        authority.issue(new Request("peer", Role.PEER, names, validity)))
                .add(
                        "root",
                        "the client root",
                        authority.issue(new Request("root", Role.CLIENT, List.of(), validity)))
                .add(
                        "nobody",
                        "the client nobody",
                        authority.issue(new Request("nobody", Role.CLIENT, List.of(), validity)));
    }

    /// The names of this machine for itself, and then `hosts`.
    static List<HostName> withLocal(List<String> hosts) {
        List<String> all = new ArrayList<>(LOCAL_HOSTS);
        all.addAll(hosts);
        return CertsSubcommand.hosts(all);
    }
}
