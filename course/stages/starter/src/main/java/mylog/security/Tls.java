package mylog.security;

import io.grpc.ChannelCredentials;
import io.grpc.ServerCredentials;
import java.io.IOException;
import java.nio.file.Path;

/// Loads gRPC's credentials from the files that `./proglog certs` writes. The lesson is
/// `ch05-security/README.md`.
public final class Tls {

    private Tls() {}

    /// Stage `tls`: the server presents `server.pem`, whose private key is `server-key.pem`.
    ///
    /// Stage `mutual-tls`: it also requires a client certificate that `ca.pem` has signed.
    public static ServerCredentials forServer(Path certs) throws IOException {
        throw new UnsupportedOperationException("stage tls");
    }

    /// Stage `tls`: the client accepts only a server whose certificate `ca.pem` has signed.
    ///
    /// Stage `mutual-tls`: it also presents `<name>.pem`, whose private key is `<name>-key.pem`.
    public static ChannelCredentials forClient(Path certs, String name) throws IOException {
        throw new UnsupportedOperationException("stage tls");
    }
}
