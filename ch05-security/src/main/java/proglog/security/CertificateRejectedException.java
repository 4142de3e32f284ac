package proglog.security;

import java.security.cert.CertificateException;

/// A certificate was rejected. The message is plain and safe to log: names in it are escaped.
final class CertificateRejectedException extends CertificateException {

    CertificateRejectedException(String message) {
        super(message);
    }

    CertificateRejectedException(String message, Throwable cause) {
        super(message, cause);
    }
}
