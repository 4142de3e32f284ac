package mylog.ca;

import mylog.security.Tls;
import proglog.course.security.AuthorityChecks;

/// Stage authority.
final class Stage5dTest extends AuthorityChecks {

    Stage5dTest() {
        super(
                CertificateAuthority::create,
                CertificateAuthority::issue,
                Tls::forServer,
                Tls::forClient);
    }
}
