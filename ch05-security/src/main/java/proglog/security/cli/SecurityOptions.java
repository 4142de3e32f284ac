package proglog.security.cli;

import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Option;
import proglog.security.Security;

/// The options of a server for certificates and the ACL.
public final class SecurityOptions {

    @Option(
            names = "--certs",
            paramLabel = "<dir>",
            defaultValue = "${env:PROGLOG_CERTS:-certs}",
            description =
                    "The directory with server.pem, server-key.pem and ca.pem, which ./proglog"
                            + " certs creates. Default: PROGLOG_CERTS, or certs.")
    private Path certificates = Path.of("certs");

    @Option(
            names = "--acl-model",
            paramLabel = "<file>",
            defaultValue = "${env:PROGLOG_ACL:-ch05-security/acl}/model.conf",
            description = "The Casbin model of the policy. Default: ${DEFAULT-VALUE}.")
    private Path model = Path.of("ch05-security/acl/model.conf");

    @Option(
            names = "--acl-policy",
            paramLabel = "<file>",
            defaultValue = "${env:PROGLOG_ACL:-ch05-security/acl}/policy.csv",
            description = {
                "The ACL, which grants permissions to subjects. It is reloaded when it changes.",
                "Default: ${DEFAULT-VALUE}."
            })
    private Path policy = Path.of("ch05-security/acl/policy.csv");

    /// The directory with the certificates.
    public Path certificates() {
        return certificates;
    }

    /// Reads the files that the options name.
    public Security open() throws IOException {
        return Security.open(certificates, model, policy);
    }
}
