package proglog.grpc;

import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

/// Turns off gRPC's own log lines about single calls and connections.
///
/// gRPC logs a stack trace for each client that disconnects during a response, for each message
/// over the limit, for each protocol error, and for each failed DNS lookup. Any client could fill
/// the disk with them, and the call's status says the same.
public final class TransportLog {

    // Strong references: java.util.logging drops an unreferenced logger, and its level with it.
    private static final List<Logger> LOGGERS =
            List.of(
                    Logger.getLogger("io.grpc.netty.NettyServerHandler"),
                    Logger.getLogger("io.grpc.netty.NettyServerStream"),
                    Logger.getLogger("io.grpc.netty.NettyServerTransport"));

    // At SEVERE it logs bugs of gRPC itself.
    private static final Logger CHANNELS = Logger.getLogger("io.grpc.internal.ManagedChannelImpl");

    private TransportLog() {}

    /// For servers and clients. It keeps a level that was already set for channels.
    public static void turnOff() {
        LOGGERS.forEach(logger -> logger.setLevel(Level.OFF));
        if (CHANNELS.getLevel() == null) {
            CHANNELS.setLevel(Level.SEVERE);
        }
    }
}
