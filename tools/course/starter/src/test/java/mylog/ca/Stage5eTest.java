package mylog.ca;

import proglog.course.security.PurposeChecks;

final class Stage5eTest extends PurposeChecks {

    Stage5eTest() {
        super(CertificateAuthority::create, CertificateAuthority::issue);
    }
}
