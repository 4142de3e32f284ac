package mylog.ca;

import proglog.course.security.KeyFileChecks;

/// Stage key-files.
final class Stage5gTest extends KeyFileChecks {

    Stage5gTest() {
        super(CertificateAuthority::create, CertificateAuthority::issue);
    }
}
