package mylog.ca;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import proglog.course.security.Role;

/// Stages `authority` to `key-files`: a CA in a directory of PEM files. The lesson is
/// `ch05-security/authority/README.md`.
public final class CertificateAuthority {

    private CertificateAuthority() {}

    /// Creates the directory `certs` if it is missing, and a new CA in it: `ca.pem` and
    /// `ca-key.pem`.
    public static void create(Path certs, Instant now) throws Exception {
        throw new UnsupportedOperationException("stage authority");
    }

    /// Writes `<name>.pem` and `<name>-key.pem`, signed by the CA in `certs`.
    ///
    /// @param hosts host names and IP addresses: none for a client, else at least one
    public static void issue(Path certs, String name, Role role, List<String> hosts, Instant now)
            throws Exception {
        throw new UnsupportedOperationException("stage authority");
    }
}
