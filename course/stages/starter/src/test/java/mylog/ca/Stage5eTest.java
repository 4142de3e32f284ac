package mylog.ca;

import proglog.course.security.PurposeChecks;

/// Stage key-usage.
final class Stage5eTest extends PurposeChecks {

    Stage5eTest() {
        super(CertificateAuthority::create, CertificateAuthority::issue);
    }
}
