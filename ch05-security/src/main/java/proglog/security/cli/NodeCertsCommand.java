package proglog.security.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import proglog.security.Role;
import proglog.security.cli.CertificateAuthority.Request;
import proglog.text.VisibleText;

/// `proglog certs node`: signs the certificates of a further node.
@Command(
        name = "node",
        description = {
            "Creates a directory with everything that a node needs: its certificates for clients"
                    + " and for other nodes, their keys, and the CA certificate. Copy the"
                    + " directory to the node, under the name certs."
        },
        footer = {
            "  ./proglog certs node a --host 10.0.0.7",
            "  ./proglog certs node b --host b.example.com --host 10.0.0.8"
        })
final class NodeCertsCommand extends CertsSubcommand {

    @Parameters(paramLabel = "<name>", description = "The name of the node, and of its directory.")
    private String name = "";

    @Option(
            names = "--host",
            paramLabel = "<host>",
            description = {
                "A name or an address at which others reach the node; repeatable. Default: its"
                        + " name."
            })
    private List<String> hosts = List.of();

    @Mixin private Lifetime lifetime = new Lifetime();

    NodeCertsCommand(CertsCommand certs) {
        super(certs);
    }

    @Override
    int run() throws IOException {
        Path folder = directory().resolve(requireName(name));
        List<String> given = hosts.isEmpty() ? List.of(name) : hosts;
        List<HostName> others = hosts(given); // other nodes do not call it by its local names
        List<HostName> all = CertsCommand.withLocal(given);
        Validity validity = lifetime.from(now(), Lifetime.YEAR);
        CertificateAuthority authority = authority();
        print(
                new CertificateFiles(folder)
                        .add(
                                CertificateAuthority.FILE,
                                "the CA",
                                authority.identity().certificate())
                        .add(
                                "server",
                                "for clients that call " + HostName.list(all),
                                authority.issue(new Request("server", Role.SERVER, all, validity)))
                        .add(
                                "peer",
                                "for nodes that call " + HostName.list(others),
                                authority.issue(new Request("peer", Role.PEER, others, validity)))
                        .write());
        out().println(
                        VisibleText.brief(
                                "next: copy %s to the node, as its certs directory"
                                        .formatted(folder)));
        return ExitCode.OK;
    }
}
