package proglog.security.cli;

import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;

/// `proglog certs authority`: makes a CA alone.
@Command(
        name = "authority",
        description = {
            "Creates only a certificate authority (CA). Keep its directory on a machine that"
                    + " runs no node: anyone who has ca-key.pem can issue a certificate for any"
                    + " name. Nodes and clients need only ca.pem."
        },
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
                                "the CA; its key signs certificates",
                                made.identity())
                        .write());
        return ExitCode.OK;
    }
}
