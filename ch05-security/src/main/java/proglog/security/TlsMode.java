package proglog.security;

import io.netty.handler.ssl.ClientAuth;

/// The role of one end of a connection, and which certificates it requires of the other end.
enum TlsMode {
    /// A server that asks for no client certificate.
    SERVER_FOR_ANYONE(true, false, true),
    /// A server that requires a client certificate.
    SERVER(true, false, true),
    /// A server for which a client certificate is optional; not for gRPC.
    SERVER_FOR_OPERATORS(true, false, false),
    /// A client, with or without a certificate.
    CLIENT(false, false, true),
    /// A node that accepts connections of other nodes only, for gRPC.
    PEER_SERVER(true, true, true),
    /// A node that connects to other nodes only, for gRPC.
    PEER_CLIENT(false, true, true),
    /// A node that accepts connections of other nodes only, for another protocol.
    RAW_PEER_SERVER(true, true, false),
    /// A node that connects to other nodes only, for another protocol.
    RAW_PEER_CLIENT(false, true, false);

    private final boolean accepts;
    private final boolean onlyPeers;
    private final boolean speaksGrpc;

    TlsMode(boolean accepts, boolean onlyPeers, boolean speaksGrpc) {
        this.accepts = accepts;
        this.onlyPeers = onlyPeers;
        this.speaksGrpc = speaksGrpc;
    }

    /// Whether it accepts connections; otherwise it opens them.
    boolean accepts() {
        return accepts;
    }

    boolean onlyPeers() {
        return onlyPeers;
    }

    boolean speaksGrpc() {
        return speaksGrpc;
    }

    ClientAuth clientAuth() {
        return switch (this) {
            case SERVER_FOR_ANYONE -> ClientAuth.NONE;
            case SERVER_FOR_OPERATORS -> ClientAuth.OPTIONAL;
            default -> ClientAuth.REQUIRE;
        };
    }
}
