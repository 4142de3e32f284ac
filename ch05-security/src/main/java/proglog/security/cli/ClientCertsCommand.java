package proglog.security.cli;

import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import proglog.security.Role;
import proglog.security.cli.CertificateAuthority.Request;

/// `proglog certs client`: signs the certificate of a further client.
@Command(
        name = "client",
        description = {
            "Creates a client's certificate and key. The nodes' ACL defines what a client of"
                    + " this name may do. The client needs both files and ca.pem."
        },
        footer = {
            "  ./proglog certs client billing",
            "  ./proglog consume --certs certs --as billing"
        })
final class ClientCertsCommand extends CertsSubcommand {

    @Parameters(paramLabel = "<name>", description = "The name of the client, as in the ACL.")
    private String name = "";

    @Mixin private Lifetime lifetime = new Lifetime();

    ClientCertsCommand(CertsCommand certs) {
        super(certs);
    }

    @Override
    int run() throws IOException {
        Request request =
                new Request(
                        requireName(name),
                        Role.CLIENT,
                        List.of(),
                        lifetime.from(now(), Lifetime.YEAR));
        print(
                new CertificateFiles(directory())
                        .add(name, "the client " + name, authority().issue(request))
                        .write());
        return ExitCode.OK;
    }
}
