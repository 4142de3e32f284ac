package proglog.security;

import com.google.common.net.InetAddresses;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The hosts for which clients accept a server's certificate (RFC 6125). Immutable.
record ServedHosts(X509Certificate certificate) {

    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    boolean include(String host) {
        if (InetAddresses.isInetAddress(host)) {
            return names(IP_ADDRESS).stream()
                    .filter(InetAddresses::isInetAddress)
                    .map(InetAddresses::forString)
                    .anyMatch(InetAddresses.forString(host)::equals);
        }
        List<String> names = names(DNS_NAME);
        // Without such a name, Java's clients and librdkafka take the common name.
        Stream<String> patterns =
                names.isEmpty()
                        ? Subject.of(certificate).map(Subject::name).stream()
                        : names.stream();
        return patterns.anyMatch(pattern -> matches(pattern, host.replaceFirst("\\.$", "")));
    }

    // A star stands for a part of the first label, or for all of it.
    private static boolean matches(String pattern, String host) {
        int dot = pattern.indexOf('.');
        if (dot < 0) {
            return pattern.equalsIgnoreCase(host);
        }
        String label =
                Stream.of(pattern.substring(0, dot).split("\\*", -1))
                        .map(Pattern::quote)
                        .collect(Collectors.joining("[^.]*"));
        return host.matches("(?i)" + label + Pattern.quote(pattern.substring(dot)));
    }

    private List<String> names(int kind) {
        try {
            Collection<List<?>> all = certificate.getSubjectAlternativeNames();
            return all == null
                    ? List.of()
                    : all.stream()
                            .filter(name -> name.getFirst().equals(kind))
                            .map(name -> String.valueOf(name.get(1)))
                            .toList();
        } catch (CertificateParsingException _) {
            return List.of();
        }
    }
}
