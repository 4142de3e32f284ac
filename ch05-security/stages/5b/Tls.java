package mylog.security;

import io.grpc.ChannelCredentials;
import io.grpc.ServerCredentials;
import io.grpc.TlsChannelCredentials;
import io.grpc.TlsServerCredentials;
import io.grpc.TlsServerCredentials.ClientAuth;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;

/// Mutual TLS: each end shows its certificate, and trusts only those that `ca.pem` has signed.
public final class Tls {

    private Tls() {}

    public static ServerCredentials forServer(Path certs) throws IOException {
        return TlsServerCredentials.newBuilder()
                .keyManager(pem(certs, "server"), pem(certs, "server-key"))
                .trustManager(pem(certs, "ca"))
                .clientAuth(ClientAuth.REQUIRE) // by default, the server asks for no certificate
                .build();
    }

    public static ChannelCredentials forClient(Path certs, String name) throws IOException {
        return TlsChannelCredentials.newBuilder()
                .keyManager(pem(certs, name), pem(certs, name + "-key"))
                .trustManager(pem(certs, "ca"))
                .build();
    }

    private static File pem(Path certs, String name) {
        return certs.resolve(name + ".pem").toFile();
    }
}
