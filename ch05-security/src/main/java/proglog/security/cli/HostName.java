package proglog.security.cli;

import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bouncycastle.asn1.x509.GeneralName;
import proglog.text.VisibleText;

/// A DNS name or an IP address of a server, for its certificate.
record HostName(String text, boolean isAddress) {

    private static final Pattern NAME =
            Pattern.compile(
                    "(\\*\\.)?([a-z0-9_]([a-z0-9_-]{0,61}[a-z0-9_])?\\.)*[a-z0-9_]([a-z0-9_-]{0,61}[a-z0-9_])?");
    private static final int MAX_LENGTH = 253;

    /// Throws an `IllegalArgumentException` if `text` is neither a DNS name nor an IP address.
    static HostName of(String text) {
        String address = text.replaceFirst("^\\[(.*)]$", "$1"); // IPv6 addresses may have brackets
        if (isAddress(address)) {
            return new HostName(address, true);
        }
        String name = text.toLowerCase(Locale.ROOT);
        if (name.length() > MAX_LENGTH || !NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "'%s' is neither a host name nor an IP address"
                            .formatted(VisibleText.brief(text)));
        }
        return new HostName(name, false);
    }

    /// The texts of `names`, with commas between them.
    static String list(List<HostName> names) {
        return names.stream().map(HostName::text).collect(Collectors.joining(", "));
    }

    private static boolean isAddress(String text) {
        try {
            return !text.contains("%") && InetAddress.ofLiteral(text) != null;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    GeneralName toGeneralName() {
        return new GeneralName(isAddress ? GeneralName.iPAddress : GeneralName.dNSName, text);
    }
}
