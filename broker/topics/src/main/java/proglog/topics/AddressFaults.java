package proglog.topics;

import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import proglog.HostPort;

/// Finds the advertised addresses that cannot lead to this node, whatever the network does.
///
/// @param lookUp the addresses of a host name; none if they are unknown
record AddressFaults(List<Endpoint> own, Function<String, List<InetAddress>> lookUp) {

    /// Each fault with its remedy.
    ///
    /// @param others the addresses that the other nodes advertise, by node
    List<String> among(Map<String, List<HostPort>> others) {
        return own.stream()
                .flatMap(one ->
                        Stream.of(wildcard(one), unbound(one), twice(one), shared(one, others)))
                .flatMap(Optional::stream)
                .distinct()
                .toList();
    }

    /// Whether this node advertises `address`.
    boolean advertises(HostPort address) {
        return own.stream().anyMatch(one -> isSame(one.advertised(), address));
    }

    private static Optional<String> wildcard(Endpoint one) {
        return literal(one.advertised().host())
                .filter(InetAddress::isAnyLocalAddress)
                .map(_ ->
                        "it advertises %s, which no client can call: name a host in %s"
                                .formatted(one.advertised(), one.setting()));
    }

    // No mapped port and no router leads to a loopback address. Another port may be a proxy's.
    private Optional<String> unbound(Endpoint one) {
        InetAddress bound = one.bind().getAddress();
        if (!bound.isLoopbackAddress() || one.advertised().port() != one.bind().getPort()) {
            return Optional.empty();
        }
        String host = plain(one.advertised().host());
        boolean isElsewhere =
                literal(host)
                        .map(address ->
                                !address.isLoopbackAddress() && !address.isAnyLocalAddress())
                        .orElseGet(() -> isRemote(lookUp.apply(host)));
        return isElsewhere
                ? Optional.of(
                        "it advertises %s, but listens only on %s: correct bind-addr or %s"
                                .formatted(
                                        one.advertised(), HostPort.of(one.bind()), one.setting()))
                : Optional.empty();
    }

    private static boolean isRemote(List<InetAddress> addresses) {
        return !addresses.isEmpty() && addresses.stream().noneMatch(InetAddress::isLoopbackAddress);
    }

    private Optional<String> twice(Endpoint one) {
        List<Endpoint> alike =
                own.stream().filter(other -> isSame(other.advertised(), one.advertised())).toList();
        return alike.size() > 1
                ? Optional.of(
                        "it advertises %s for %s of its ports: give each its own address in %s"
                                .formatted(
                                        alike.getFirst().advertised(),
                                        alike.size(),
                                        alike.getLast().setting()))
                : Optional.empty();
    }

    private static Optional<String> shared(Endpoint one, Map<String, List<HostPort>> others) {
        List<String> nodes =
                others.entrySet().stream()
                        .filter(node ->
                                node.getValue().stream()
                                        .anyMatch(its -> isSame(its, one.advertised())))
                        .map(Map.Entry::getKey)
                        .sorted()
                        .toList();
        return nodes.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "it advertises the same address %s as %s: give each node its own in %s"
                                .formatted(
                                        one.advertised(),
                                        String.join(" and ", nodes),
                                        one.setting()));
    }

    private static boolean isSame(HostPort one, HostPort other) {
        return one.port() != 0
                && one.port() == other.port()
                && plain(one.host()).equals(plain(other.host()));
    }

    // One spelling for each host.
    private static String plain(String host) {
        String name = host.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
        return name.equals("localhost")
                ? "127.0.0.1"
                : literal(name).map(InetAddress::getHostAddress).orElse(name);
    }

    private static Optional<InetAddress> literal(String host) {
        try {
            return Optional.of(InetAddress.ofLiteral(host));
        } catch (IllegalArgumentException _) { // it is a name
            return Optional.empty();
        }
    }
}
