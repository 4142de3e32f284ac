package proglog.topics;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import proglog.background.BackgroundThread;

/// Resolves host names for a caller that must not wait for the DNS. Thread-safe.
final class HostLookups {

    private final Map<String, List<InetAddress>> found = new ConcurrentHashMap<>();
    private final Set<String> pending = ConcurrentHashMap.newKeySet();

    /// What the last lookup of `host` has found, if anything. Starts the next one.
    List<InetAddress> latest(String host) {
        if (pending.add(host)) {
            BackgroundThread.once("logs-lookup", () -> lookUp(host));
        }
        return found.getOrDefault(host, List.of());
    }

    private void lookUp(String host) {
        try {
            found.put(host, List.of(InetAddress.getAllByName(host)));
        } catch (UnknownHostException _) { // the clients may have another DNS
            found.remove(host);
        } finally {
            pending.remove(host);
        }
    }
}
