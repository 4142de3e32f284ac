package mylog.ca;

import proglog.course.security.LifetimeChecks;

/// Stage expiry.
final class Stage5fTest extends LifetimeChecks {

    Stage5fTest() {
        super(CertificateAuthority::create, CertificateAuthority::issue);
    }
}
