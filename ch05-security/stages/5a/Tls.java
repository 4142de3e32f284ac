package mylog.security;

import io.grpc.ChannelCredentials;
import io.grpc.ServerCredentials;
import io.grpc.TlsChannelCredentials;
import io.grpc.TlsServerCredentials;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;

/// TLS as on the web: the server shows its certificate, and the client checks it with `ca.pem`.
public final class Tls {

    private Tls() {}

    public static ServerCredentials forServer(Path certs) throws IOException {
        return TlsServerCredentials.newBuilder()
                .keyManager(pem(certs, "server"), pem(certs, "server-key"))
                .build();
    }

    public static ChannelCredentials forClient(Path certs, String name) throws IOException {
        return TlsChannelCredentials.newBuilder().trustManager(pem(certs, "ca")).build();
    }

    private static File pem(Path certs, String name) {
        return certs.resolve(name + ".pem").toFile();
    }
}
