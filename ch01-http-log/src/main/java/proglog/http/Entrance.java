package proglog.http;

import io.netty.channel.ChannelHandler;

/// Creates the TLS handlers of a server. Thread-safe.
@FunctionalInterface
public interface Entrance {

    /// A new TLS handler for one connection.
    ChannelHandler handler();
}
