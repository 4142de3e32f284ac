package proglog.console;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.regex.Pattern;

/// The addresses of the cluster's consoles, as reported by its nodes. Thread-safe.
///
/// A page may call all of them, because the node that served it may fail.
final class ConsoleAddresses {

    private static final int MOST = 64;
    private static final Pattern ADDRESS =
            Pattern.compile("(\\[[0-9A-Fa-f:.]+]|[A-Za-z0-9._-]+):[0-9]{1,5}");

    private final String self;
    private final Set<String> known = new ConcurrentSkipListSet<>();

    /// @param self host:port of this node's console
    ConsoleAddresses(String self) {
        this.self = self;
        this.known.add(canonical(self));
    }

    /// The address of this node's console.
    String self() {
        return self;
    }

    /// Adds a console's address; ignores invalid ones.
    void add(String address) {
        if (ADDRESS.matcher(address).matches() && known.size() < MOST) {
            known.add(canonical(address));
        }
    }

    /// Whether `address` belongs to a console.
    boolean hasAddress(String address) {
        return known.contains(canonical(address));
    }

    /// Whether a console runs on `host`.
    boolean hasHost(String host) {
        return known.stream().anyMatch(address -> host(address).equals(canonicalHost(host)));
    }

    /// All known addresses.
    List<String> all() {
        return List.copyOf(known);
    }

    /// The host part of host:port.
    static String host(String address) {
        int colon = address.lastIndexOf(':');
        return colon < 0 || address.endsWith("]") ? address : address.substring(0, colon);
    }

    // A browser on this machine may use any of three names for it.
    private static String canonical(String address) {
        String host = host(address);
        return canonicalHost(host) + address.substring(host.length());
    }

    private static String canonicalHost(String host) {
        String small = host.toLowerCase(Locale.ROOT); // as browsers write it
        return small.equals("localhost") || small.equals("[::1]") ? "127.0.0.1" : small;
    }
}
