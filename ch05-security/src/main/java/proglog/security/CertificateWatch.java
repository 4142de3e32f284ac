package proglog.security;

import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/// Asks whether those who call a node by its advertised hosts accept its certificate. It keeps a
/// new certificate out of force while that fails for a host for which the old one passes.
/// Thread-safe.
public final class CertificateWatch {

    private final ReloadedFiles<TlsContexts> files;
    private final Role role;
    private final List<String> hosts;
    private final InstantSource clock;
    private volatile Optional<TlsMaterial> heldBack = Optional.empty();

    private CertificateWatch(MutualTls tls, Role role, List<String> hosts, InstantSource clock) {
        this.files = tls.files();
        this.role = role;
        this.hosts = List.copyOf(hosts);
        this.clock = clock;
    }

    /// Guards the reloads of the certificate that `tls` presents to the clients of `hosts`.
    public static CertificateWatch ofServer(MutualTls tls, List<String> hosts) {
        return guard(tls, Role.SERVER, hosts, InstantSource.system());
    }

    /// Guards the reloads of the certificate that `tls` presents to the nodes that call `host`.
    public static CertificateWatch ofPeer(MutualTls tls, String host) {
        return guard(tls, Role.PEER, List.of(host), InstantSource.system());
    }

    static CertificateWatch guard(
            MutualTls tls, Role role, List<String> hosts, InstantSource clock) {
        CertificateWatch watch = new CertificateWatch(tls, role, hosts, clock);
        tls.files().parseBy(parser -> contents -> watch.admit(parser.parse(contents)));
        return watch;
    }

    private TlsContexts admit(TlsContexts next) throws IOException {
        List<String> faults = newFaults(next.material());
        heldBack = faults.isEmpty() ? Optional.empty() : Optional.of(next.material());
        if (!faults.isEmpty()) {
            String note = useAuthorities(next.material()) ? "; only the new CA file applies" : "";
            throw new IOException(String.join("; ", faults) + note);
        }
        return next;
    }

    // A change of the CAs is never held back, because it may revoke a CA's clients.
    private boolean useAuthorities(TlsMaterial next) throws IOException {
        TlsMaterial old = files.current().material();
        if (old.authorities().equals(next.authorities())) {
            return false;
        }
        files.use(
                TlsContexts.of(
                        new TlsMaterial(old.identity(), next.authorities(), next.authorityFile())));
        return true;
    }

    private List<String> newFaults(TlsMaterial next) {
        OwnCertificate before = judged(files.current().material());
        OwnCertificate after = judged(next);
        return after.chain().equals(before.chain())
                ? List.of()
                : faults(
                        after,
                        hosts.stream().filter(host -> before.fault(host).isEmpty()).toList());
    }

    /// Why callers reject the certificate in force, each with a remedy. Call this periodically: it
    /// also has files reloaded that were held back, once they have become valid or the old ones
    /// have expired.
    public List<String> check() {
        if (heldBack.filter(next -> newFaults(next).isEmpty()).isPresent()) {
            heldBack = Optional.empty();
            files.parseAgain();
            files.check();
        }
        return faults(judged(files.current().material()), hosts);
    }

    private OwnCertificate judged(TlsMaterial material) {
        return new OwnCertificate(material, role, clock.instant());
    }

    private static List<String> faults(OwnCertificate certificate, List<String> hosts) {
        return hosts.stream().flatMap(host -> certificate.fault(host).stream()).distinct().toList();
    }
}
