package proglog.course.security;

import static proglog.course.security.Role.CLIENT;

import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Stage 5f: a certificate expires, and can be revoked alone.
public abstract class LifetimeChecks extends CertificateChecks {

    // So many that a fault of every second serial number is missed once in 10^9 times.
    private static final int CLIENTS = 25;

    protected LifetimeChecks(Create create, Issue issue) {
        super(create, issue);
    }

    @Test
    void certificatesAllowForClockSkewAndExpire(@TempDir Path ahead, @TempDir Path far)
            throws Exception {
        String advice =
                "Count from the parameter now: begin five minutes to an hour before it. ca.pem ends"
                        + " 3650 days after it, and the others 90 days.";
        now = now.plus(Duration.ofMinutes(4));
        makeAll(ahead);
        steps.set(0, "The CA's clock is four minutes ahead of the server's and the client's.");
        require(
                call(ours.server(), ours.client("root"), "localhost"),
                "A new certificate is rejected.",
                advice);
        now = Instant.parse("2120-02-02T12:00:00Z"); // more seconds than 32 bits count
        makeAll(far);
        steps.clear();
        for (String name : ALL) {
            requireItsPeriod(name, advice);
        }
    }

    @Test
    void aLeafCountsFromTheDayOfItsIssue() throws Exception {
        now = now.plus(Duration.ofDays(365));
        steps.add("A year passes.");
        issue("late", CLIENT, List.of());
        requireItsPeriod(
                "late", "Count from the now that issue is given, not from the CA's dates.");
    }

    private void requireItsPeriod(String name, String advice) throws Exception {
        Instant from = ours.certificate(name).getNotBefore().toInstant();
        Instant until = ours.certificate(name).getNotAfter().toInstant();
        long early = Duration.between(from, now).toMinutes();
        Instant end = now.plus(Duration.ofDays(name.equals("ca") ? 3650 : 90));
        steps.add("Made at %s, %s.pem is valid from %s to %s.".formatted(now, name, from, until));
        require(
                early >= 5 && early <= 60 && Duration.between(end, until).abs().toHours() <= 1,
                name + ".pem has the wrong validity period.",
                advice);
    }

    @Test
    void eachCertificateHasItsOwnSerialNumber() throws Exception {
        String advice =
                "A counter starts again, and a clock repeats. Take at least 64 random bits.";
        List<String> names = new ArrayList<>(ALL);
        for (int i = 0; i < CLIENTS; i++) {
            names.add("client" + i);
            issue(names.getLast(), CLIENT, List.of());
        }
        List<BigInteger> earlier = new ArrayList<>();
        for (String name : names) {
            BigInteger serial = ours.certificate(name).getSerialNumber();
            steps.clear();
            steps.add("%s.pem has the serial number %s.".formatted(name, serial));
            require(
                    serial.signum() > 0 && serial.bitLength() <= 159,
                    "Strict clients reject this serial number.",
                    "A serial number is positive, and has at most 159 bits.");
            require( // among these numbers of 64 random bits, two are this close once in 10^9 times
                    earlier.stream().allMatch(other -> serial.subtract(other).bitLength() > 24),
                    "Another run can give two certificates the same serial number.",
                    advice);
            earlier.add(serial);
        }
        require(
                earlier.stream().anyMatch(serial -> serial.bitLength() >= 64),
                "None of %s serial numbers has 64 bits.".formatted(earlier.size()),
                "A positive long has only 63 bits. " + advice);
    }
}
