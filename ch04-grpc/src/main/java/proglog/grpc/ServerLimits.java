package proglog.grpc;

import java.time.Duration;

/// What the clients of a [LogServer] may use. Immutable.
///
/// @param messageBytes the largest message, also after decompression
/// @param metadataBytes the largest metadata of a call
/// @param connections the number of open connections
/// @param connectionsPerAddress the number of open connections from one address
/// @param callsPerConnection the number of open calls on one connection
/// @param resetsPerSecond how many calls a connection may cancel in a second
/// @param handshakeTime the time for TLS and the first HTTP/2 frames
/// @param requestTime the time for the only request of a call to arrive; a stream of requests has
///   no such limit
/// @param idleTime how long a connection may be open without a call
/// @param connectionAge how long a connection takes new calls; open calls may go on after that
/// @param pingInterval how long a connection may be silent before the server pings it
/// @param pingTimeout how long the response to a ping may take
/// @param drainTime how long calls may go on after the server was told to stop
public record ServerLimits(
        int messageBytes,
        int metadataBytes,
        int connections,
        int connectionsPerAddress,
        int callsPerConnection,
        int resetsPerSecond,
        Duration handshakeTime,
        Duration requestTime,
        Duration idleTime,
        Duration connectionAge,
        Duration pingInterval,
        Duration pingTimeout,
        Duration drainTime) {

    private static final int MIB = 1024 * 1024;

    /// Rejects limits that are not positive.
    public ServerLimits {
        require("messageBytes", messageBytes);
        require("metadataBytes", metadataBytes);
        require("connections", connections);
        require("connectionsPerAddress", connectionsPerAddress);
        require("callsPerConnection", callsPerConnection);
        require("resetsPerSecond", resetsPerSecond);
        require("handshakeTime", handshakeTime.toMillis());
        require("requestTime", requestTime.toMillis());
        require("idleTime", idleTime.toMillis());
        require("connectionAge", connectionAge.toMillis());
        require("pingInterval", pingInterval.toMillis());
        require("pingTimeout", pingTimeout.toMillis());
        require("drainTime", drainTime.toMillis());
    }

    /// For a log of values up to 16 MiB.
    public static ServerLimits standard() {
        return new ServerLimits(
                17 * MIB,
                16 * 1024,
                10_000,
                4_000,
                2_000,
                2_000, // as many as calls: a client may cancel all of them at once
                Duration.ofSeconds(10),
                Duration.ofMinutes(1),
                Duration.ofMinutes(10),
                Duration.ofHours(1),
                Duration.ofMinutes(1),
                Duration.ofSeconds(20),
                Duration.ofSeconds(5));
    }

    private static void require(String name, long found) {
        if (found <= 0) {
            throw new IllegalArgumentException(
                    "%s is %s, must be more than 0".formatted(name, found));
        }
    }
}
