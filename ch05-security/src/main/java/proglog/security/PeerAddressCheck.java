package proglog.security;

import com.google.common.net.InetAddresses;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Checks that a node connects from an address of its certificate: one of the IP addresses there,
/// or an address that one of the names resolves to.
final class PeerAddressCheck {

    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    private PeerAddressCheck() {}

    /// It may block for a DNS lookup, so it must not run on an event loop. The certificate must
    /// have been verified before: only names that our CA has signed are looked up.
    static void require(X509Certificate certificate, @Nullable String address)
            throws CertificateException {
        if (address == null) {
            throw new CertificateRejectedException("the address of the other end is unknown");
        }
        InetAddress caller = InetAddresses.forString(address);
        Collection<List<?>> names = certificate.getSubjectAlternativeNames();
        if (names == null || names.stream().noneMatch(name -> isOf(caller, name))) {
            throw new CertificateRejectedException(
                    "certificate %s is not for the address %s"
                            .formatted(CertificateDiagnosis.name(certificate), address));
        }
    }

    private static boolean isOf(InetAddress caller, List<?> name) {
        String text = String.valueOf(name.get(1));
        return switch ((Integer) name.getFirst()) {
            case IP_ADDRESS -> InetAddresses.forString(text).equals(caller);
            case DNS_NAME -> resolvesTo(caller, text);
            default -> false;
        };
    }

    private static boolean resolvesTo(InetAddress caller, String name) {
        try {
            return Arrays.asList(InetAddress.getAllByName(name)).contains(caller);
        } catch (UnknownHostException unknown) {
            return false;
        }
    }
}
