package proglog.security.cli;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import picocli.CommandLine.Option;

/// The option that says how long new certificates are valid. Not thread-safe.
final class Lifetime {

    static final int YEAR = 365;
    static final int MAX_DAYS = 3650;

    @Option(
            names = "--days",
            paramLabel = "<days>",
            description = {
                "How many days the certificates are valid. Default: "
                        + YEAR
                        + ", or "
                        + MAX_DAYS
                        + " for certs authority; a renewal keeps the previous lifetime."
            })
    private Optional<Integer> days = Optional.empty();

    /// So many days from `now` on, by default `fallback`.
    Validity from(Instant now, int fallback) {
        return Validity.startingAt(now, Duration.ofDays(checked().orElse(fallback)));
    }

    /// The same, by default as long as `old`.
    Validity from(Instant now, X509Certificate old) {
        return checked()
                .map(given -> Validity.startingAt(now, Duration.ofDays(given)))
                .orElseGet(() -> Validity.startingAt(now, old));
    }

    private Optional<Integer> checked() {
        days.ifPresent(given -> {
            if (given < 1 || given > MAX_DAYS) {
                throw new IllegalArgumentException(
                        "--days %s is outside [1, %s]".formatted(given, MAX_DAYS));
            }
        });
        return days;
    }
}
