package proglog.course.node;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import proglog.course.GossipNode;

/// Looks up nodes by name. For many threads.
public interface Dns {

    /// Starts gossip among nodes that are known by name.
    interface GossipStarter {
        GossipNode start(
                String name, InetSocketAddress listen, List<String> seeds, String tag, Dns dns)
                throws IOException;
    }

    /// The gossip address of the node `name`, if it has one now. The answer may be out of date.
    Optional<InetSocketAddress> find(String name);
}
