package proglog;

import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The address of a server: a host name or IP address, and a port. Immutable.
///
/// Its text is `host:port`. An IPv6 address has brackets, because it contains colons: `[::1]:8400`.
///
/// @param host without brackets
/// @param port 0 means any free port
public record HostPort(String host, int port) {

    private static final Pattern FORM =
            Pattern.compile("(\\[[^\\[\\]\\s]+]|[^:\\[\\]\\s?#@]+):([0-9]{1,5})");
    private static final int MAX_PORT = 65_535;

    /// Removes brackets from the host, and rejects an invalid host or port.
    public HostPort {
        if (host.startsWith("[") && host.endsWith("]")) {
            host = host.substring(1, host.length() - 1);
        }
        if (host.isBlank() || port < 0 || port > MAX_PORT) {
            throw new IllegalArgumentException("%s:%s is not host:port".formatted(host, port));
        }
    }

    /// Parses `host:port`, and rejects everything else.
    public static HostPort parse(String text) {
        return find(text)
                .orElseThrow(() -> new IllegalArgumentException(text + " is not host:port"));
    }

    /// Parses `host:port`; empty if `text` is something else.
    public static Optional<HostPort> find(String text) {
        Matcher parts = FORM.matcher(text);
        return parts.matches() && Integer.parseInt(parts.group(2)) <= MAX_PORT
                ? Optional.of(new HostPort(parts.group(1), Integer.parseInt(parts.group(2))))
                : Optional.empty();
    }

    /// The host and port of `address`.
    public static HostPort of(InetSocketAddress address) {
        String host = address.getHostString();
        return new HostPort(
                address.getAddress() instanceof Inet6Address && host.contains(":")
                        ? shortened(host)
                        : host,
                address.getPort());
    }

    // The JDK writes all eight groups of an IPv6 address. The usual form leaves out the zeros.
    private static String shortened(String number) {
        return number.replaceFirst("(^|:)(0(:|$|(?=%))){2,}", "::");
    }

    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
