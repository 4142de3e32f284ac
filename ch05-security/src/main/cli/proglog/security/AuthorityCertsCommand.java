package proglog.security;

import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;

/// `proglog certs authority`: makes an authority alone.
@Command(
        name = "authority",
        mixinStandardHelpOptions = true,
        description = {
            "Makes an authority, and nothing else. Keep the folder where no node runs: a user who"
                    + " has ca-key.pem can make a certificate for any name. Nodes and clients need"
                    + " ca.pem only."
        },
        footerHeading = "%nExamples:%n",
        footer = "  ./proglog certs authority --dir ~/proglog-certs")
final class AuthorityCertsCommand extends CertsSubcommand {

    @Mixin private Lifetime lifetime = new Lifetime();

    AuthorityCertsCommand(CertsCommand certs) {
        super(certs);
    }

    @Override
    int run() throws IOException {
        CertificateAuthority made =
                CertificateAuthority.create(
                        "Proglog authority", lifetime.from(now(), Lifetime.MAX_DAYS));
        print(
                new CertificateFiles(directory())
                        .add(
                                CertificateAuthority.FILE,
                                "the authority; its key signs certificates",
                                made.identity())
                        .write());
        return ExitCode.OK;
    }
}
