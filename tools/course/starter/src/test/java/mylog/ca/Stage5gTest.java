package mylog.ca;

import proglog.course.security.KeyFileChecks;

final class Stage5gTest extends KeyFileChecks {

    Stage5gTest() {
        super(CertificateAuthority::create, CertificateAuthority::issue);
    }
}
