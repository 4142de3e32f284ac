package proglog.security.cli;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;

/// The validity period of a certificate.
record Validity(Instant from, Instant until) {

    // The clocks of other machines may be behind.
    private static final Duration SKEW = Duration.ofMinutes(5);

    static Validity startingAt(Instant now, Duration length) {
        return new Validity(now.minus(SKEW), now.plus(length));
    }

    /// As long as that of `old`.
    static Validity startingAt(Instant now, X509Certificate old) {
        Duration length =
                Duration.between(old.getNotBefore().toInstant(), old.getNotAfter().toInstant());
        return startingAt(now, length.minus(SKEW));
    }

    /// The same period, but over at `latest`.
    Validity endingBy(Instant latest) {
        return latest.isBefore(until) ? new Validity(from, latest) : this;
    }

    /// This period, or `other` if it ends later.
    Validity orLonger(Validity other) {
        return other.until().isAfter(until) ? other : this;
    }
}
