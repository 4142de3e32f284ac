package proglog.course;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;

/// A [GossipProtocol] that runs on a UDP socket. For many threads.
public interface GossipNode extends Closeable {

    /// The address and the port of the socket.
    InetSocketAddress address();

    /// The living members' tags by name, this node included. The map does not change afterwards.
    Map<String, String> members();

    /// Stops the node and frees its port. Closing twice is harmless.
    @Override
    void close();

    /// The method that starts a node.
    interface Factory {

        /// Binds `udpPort` on 127.0.0.1, or any free port for 0, and returns the running node.
        GossipNode start(String name, int udpPort, List<InetSocketAddress> seeds, String tag)
                throws IOException;
    }
}
