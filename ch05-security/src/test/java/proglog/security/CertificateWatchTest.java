package proglog.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.LoggedLines;
import proglog.security.cli.Pki;

final class CertificateWatchTest {

    private static final String HERE = "127.0.0.1";
    private static final String NAME = "kafka.example";

    private final LoggedLines logged = LoggedLines.of(ReloadedFiles.class.getName());
    private final Pki ours;
    private final Pki others;
    private final TlsFiles files;
    private final MutualTls tls;
    private Instant now = Instant.parse("2050-01-01T00:00:00Z");

    CertificateWatchTest(@TempDir Path folder) throws IOException {
        ours = Pki.in(folder.resolve("ours"));
        others = Pki.in(folder.resolve("others"));
        files = ours.issue("server", Role.PEER, HERE, NAME);
        tls = MutualTls.open(files, Duration.ofDays(1));
    }

    @AfterEach
    void close() {
        tls.close();
        logged.close();
    }

    private CertificateWatch watch(String... hosts) {
        return CertificateWatch.guard(tls, Role.SERVER, List.of(hosts), () -> now);
    }

    private boolean loads(Pki issuer, Role role, Pki.Period validity, String... hosts) {
        Pki.overwrite(files, issuer.identity("server", role, validity, hosts));
        return tls.check();
    }

    @Test
    void keepsTheOldCertificateWhileClientsWouldRejectTheNewOne() {
        CertificateWatch watch = watch(HERE, NAME);

        assertThat(loads(ours, Role.SERVER, Pki.NOW, NAME)).isFalse();
        assertThat(loads(ours, Role.SERVER, Pki.PAST, HERE, NAME)).isFalse();
        assertThat(loads(ours, Role.CLIENT, Pki.NOW, HERE, NAME)).isFalse();
        assertThat(loads(others, Role.SERVER, Pki.NOW, HERE, NAME)).isFalse();

        assertThat(watch.check()).isEmpty();
        assertThat(tls.isNewest()).isFalse();
        assertThat(logged.lines())
                .satisfiesExactly(
                        line -> assertThat(line).contains("is not for the advertised host " + HERE),
                        line -> assertThat(line).contains("expired at 2021-01-01T00:00:00Z"),
                        line -> assertThat(line).contains("is not made for servers"),
                        line ->
                                assertThat(line)
                                        .contains("no valid chain from its issuer CN=authority"));
        assertThat(loads(ours, Role.SERVER, Pki.NOW, HERE, NAME)).isTrue();
        assertThat(tls.isNewest()).isTrue();
    }

    @Test
    void loadsACertificateOnceItHasBecomeValid() {
        CertificateWatch watch = watch(HERE);
        assertThat(loads(ours, Role.SERVER, Pki.FUTURE, HERE)).isFalse();
        assertThat(watch.check()).isEmpty();
        assertThat(tls.isNewest()).isFalse();

        now = Pki.FUTURE.from();

        assertThat(watch.check()).isEmpty();
        assertThat(tls.isNewest()).isTrue();
        assertThat(
                        tls.files()
                                .current()
                                .material()
                                .identity()
                                .orElseThrow()
                                .certificate()
                                .getNotBefore())
                .isEqualTo(now);
    }

    @Test
    void loadsACertificateThatIsNoWorseAndNamesWhatItStillLacks() {
        CertificateWatch watch = watch(HERE, "other.example");

        assertThat(loads(ours, Role.SERVER, Pki.NOW, HERE)).isTrue();

        assertThat(watch.check())
                .containsExactly(
                        "the server certificate is not for the advertised host other.example: issue"
                                + " one that names this host");
    }

    @Test
    void noticesThatTheCertificateInForceHasExpired() {
        CertificateWatch watch = watch(HERE, NAME);

        now = Pki.NOW.until().plusSeconds(1);

        assertThat(watch.check())
                .containsExactly(
                        "the server certificate expired at 2098-01-01T00:00:00Z: renew it");
    }

    @Test
    void neverHoldsBackTheRemovalOfAnAuthority() throws IOException {
        CertificateWatch watch = watch(HERE);

        Pki.write(files.authority(), Files.readString(others.authorityFile()));

        assertThat(tls.check()).isTrue();
        assertThat(watch.check()).singleElement().asString().contains("has no valid chain");
    }

    @Test
    void removesAnAuthorityWhileACertificateIsHeldBack() throws IOException {
        CertificateWatch watch = watch(HERE);
        TlsMaterial first = tls.files().current().material();
        String own = Files.readString(files.authority());
        Pki.write(files.authority(), own + Files.readString(others.authorityFile()));
        assertThat(tls.check()).isTrue();
        assertThat(loads(ours, Role.SERVER, Pki.FUTURE, HERE)).isFalse();
        assertThat(tls.files().current().material().authorities()).hasSize(2);

        Pki.write(files.authority(), own);
        var _ = tls.check();

        assertThat(watch.check()).isEmpty();
        TlsMaterial inForce = tls.files().current().material();
        assertThat(inForce.authorities()).isEqualTo(first.authorities());
        assertThat(inForce.identity().orElseThrow().chain())
                .isEqualTo(first.identity().orElseThrow().chain());
        assertThat(tls.isNewest()).isFalse();
        assertThat(logged.lines().getLast()).contains("only the new CA file applies");

        now = Pki.FUTURE.from();
        assertThat(watch.check()).isEmpty();
        assertThat(tls.isNewest()).isTrue();
    }

    @Test
    void takesTheRootInTheCertificatesFileForOneThatClientsTrust() throws IOException {
        CertificateWatch watch = watch(HERE);
        assertThat(loads(others, Role.SERVER, Pki.NOW, HERE)).isFalse();

        Pki.write(
                files.certificate(),
                Files.readString(files.certificate()) + Files.readString(others.authorityFile()));

        assertThat(tls.check()).isTrue();
        assertThat(watch.check()).isEmpty();
    }

    @Test
    void keepsAPeersCertificateUnlessTheNewOneIsAPeersToo() {
        CertificateWatch watch = CertificateWatch.guard(tls, Role.PEER, List.of(HERE), () -> now);

        assertThat(loads(ours, Role.SERVER, Pki.NOW, HERE)).isFalse();
        assertThat(loads(ours, Role.PEER, Pki.NOW, NAME)).isFalse();
        assertThat(loads(ours, Role.PEER, Pki.NOW, HERE)).isTrue();
        assertThat(watch.check()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "*.nodes.example, proglog-0.nodes.example, true",
        "*.nodes.example, nodes.example, false",
        "*.nodes.example, a.b.nodes.example, false",
        "kafka.example, KAFKA.example., true",
        "kafka.example, kafka-example, false",
        "node-0, node-0, true",
        "::1, 0:0:0:0:0:0:0:1, true",
        "localhost, 127.0.0.1, false",
        "127.0.0.1, common-name, true",
        "localhost, common-name, false"
    })
    void matchesHostsAsClientsDo(String named, String host, boolean isServed) {
        Identity server = ours.identity("common-name", Role.SERVER, Pki.NOW, named);

        assertThat(new ServedHosts(server.certificate()).include(host)).isEqualTo(isServed);
    }
}
