package proglog.http;

import io.netty.channel.ChannelHandler;

/// Creates the TLS handlers of a server. For many threads.
@FunctionalInterface
public interface Entrance {

    /// A new TLS handler for one connection.
    ChannelHandler handler();
}
