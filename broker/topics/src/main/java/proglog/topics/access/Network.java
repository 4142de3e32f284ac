package proglog.topics.access;

import com.google.common.net.InetAddresses;
import java.math.BigInteger;
import java.net.InetAddress;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The IP addresses that begin with the same bits, of which there may be only one. As in KIP-1276,
/// an IPv4 network has no IPv6 address, and an IPv6 network has no IPv4 address. Immutable.
///
/// @param prefix the value of those bits
/// @param length how many they are
/// @param bits of an address: 32 or 128
record Network(BigInteger prefix, int length, int bits) {

    private static final int IPV4_BITS = 32;
    private static final Pattern CIDR = Pattern.compile("([\\p{XDigit}:.]+)/(\\d{1,3})");

    static Network of(InetAddress address) {
        byte[] bytes = address.getAddress();
        int bits = bytes.length * Byte.SIZE;
        return new Network(new BigInteger(1, bytes), bits, bits);
    }

    /// Whether `host` is meant as a network, which may be invalid.
    static boolean isCidr(String host) {
        return host.contains("/");
    }

    /// The address or the network that `host` spells. As in Kafka, a host name is never resolved,
    /// and the bits after a network's prefix are ignored.
    static Optional<Network> parse(String host) {
        Matcher parts = CIDR.matcher(host);
        if (!parts.matches()) {
            return address(host).map(Network::of);
        }
        int length = Integer.parseInt(parts.group(2));
        // The JDK reads ::ffff:10.0.0.0 as an IPv4 address, which the length would not fit.
        return address(parts.group(1))
                .map(Network::of)
                .filter(one -> (one.bits != IPV4_BITS) == host.contains(":") && length <= one.bits)
                .map(one -> one.widened(length));
    }

    /// The plainest spelling of the address or the network `host`, if it is one.
    static Optional<String> plain(String host) {
        return isCidr(host)
                ? parse(host).map(Network::cidr)
                : address(host).map(InetAddress::getHostAddress);
    }

    private static Optional<InetAddress> address(String host) {
        if (host.isEmpty()) {
            return Optional.empty();
        }
        try {
            // The JDK also reads 10.1 as 10.0.0.1.
            return Optional.of(InetAddress.ofLiteral(host))
                    .filter(found -> host.contains(":") || found.getHostAddress().equals(host));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    boolean contains(Network other) {
        return length <= other.length && equals(other.widened(length));
    }

    private Network widened(int shorter) {
        return new Network(prefix.shiftRight(length - shorter), shorter, bits);
    }

    // Kafka's tools find a binding by the text of its host, so this is the usual one of RFC 5952.
    private String cidr() {
        BigInteger value = prefix.shiftLeft(bits - length);
        InetAddress first =
                bits == IPV4_BITS
                        ? InetAddresses.fromIPv4BigInteger(value)
                        : InetAddresses.fromIPv6BigInteger(value);
        return InetAddresses.toAddrString(first) + "/" + length;
    }
}
