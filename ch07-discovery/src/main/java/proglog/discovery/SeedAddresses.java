package proglog.discovery;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import proglog.HostPort;

/// The seed addresses: where members may be. For a DNS name, these are all addresses that it has or
/// had. Not thread-safe.
final class SeedAddresses {

    private static final String DNS = "dns:///";
    private static final int REMEMBERED = 64;

    private final List<String> join;
    private final Resolver resolver;
    private final Map<HostPort, SequencedSet<String>> found = new HashMap<>();
    private final Set<String> unknown = new LinkedHashSet<>();

    SeedAddresses(List<String> join, Resolver resolver) {
        this.join = join;
        this.resolver = resolver;
    }

    /// Requires `host:port` or `dns:///name:port`.
    static void require(String place) {
        HostPort.parse(withoutScheme(place));
    }

    private static String withoutScheme(String place) {
        return place.startsWith(DNS) ? place.substring(DNS.length()) : place;
    }

    /// Looks the names up, and returns all seed addresses. An address stays when a later look-up
    /// does not return it, because a response may be incomplete; a name keeps at most 64 addresses.
    Set<String> look() {
        Set<String> places = new LinkedHashSet<>();
        for (String place : join) {
            if (place.startsWith(DNS)) {
                places.addAll(lookUp(HostPort.parse(withoutScheme(place))));
            } else {
                places.add(HostPort.parse(place).toString());
            }
        }
        return places;
    }

    private Set<String> lookUp(HostPort name) {
        SequencedSet<String> known = found.computeIfAbsent(name, _ -> new LinkedHashSet<>());
        try {
            List<InetAddress> addresses = resolver.resolve(name.host());
            addresses.forEach(address -> known.addLast(place(name, address)));
            while (known.size() > Math.max(REMEMBERED, addresses.size())) {
                known.removeFirst();
            }
            unknown.remove(name.host());
        } catch (UnknownHostException _) {
            unknown.add(name.host());
        }
        return known;
    }

    // The form is `name/ip`. ConnectionPool connects to the IP address, and checks the certificate
    // for the name.
    private static String place(HostPort name, InetAddress address) {
        return new HostPort(name.host() + "/" + address.getHostAddress(), name.port()).toString();
    }

    /// The names whose last look-up failed.
    List<String> unknown() {
        return List.copyOf(unknown);
    }
}
