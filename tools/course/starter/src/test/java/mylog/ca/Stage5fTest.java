package mylog.ca;

import proglog.course.security.LifetimeChecks;

final class Stage5fTest extends LifetimeChecks {

    Stage5fTest() {
        super(CertificateAuthority::create, CertificateAuthority::issue);
    }
}
