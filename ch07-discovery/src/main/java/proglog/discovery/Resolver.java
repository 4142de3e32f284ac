package proglog.discovery;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;

/// Looks up the IP addresses of a name.
@FunctionalInterface
public interface Resolver {

    /// All current addresses of `name`. May block.
    List<InetAddress> resolve(String name) throws UnknownHostException;

    /// The system's resolver, which asks the DNS.
    static Resolver system() {
        return name -> List.of(InetAddress.getAllByName(name));
    }
}
