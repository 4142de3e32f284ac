package mylog.security;

import io.grpc.ChannelCredentials;
import io.grpc.ServerCredentials;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettySslContextChannelCredentials;
import io.grpc.netty.NettySslContextServerCredentials;
import io.netty.handler.ssl.ClientAuth;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;

/// Another design: Netty's contexts, and TLS 1.3 only.
public final class Tls {

    private Tls() {}

    public static ServerCredentials forServer(Path certs) throws IOException {
        File folder = certs.toFile();
        return NettySslContextServerCredentials.create(
                GrpcSslContexts.forServer(
                                new File(folder, "server.pem"), new File(folder, "server-key.pem"))
                        .trustManager(new File(folder, "ca.pem"))
                        .clientAuth(ClientAuth.REQUIRE)
                        .protocols("TLSv1.3")
                        .build());
    }

    public static ChannelCredentials forClient(Path certs, String name) throws IOException {
        File folder = certs.toFile();
        return NettySslContextChannelCredentials.create(
                GrpcSslContexts.forClient()
                        .keyManager(
                                new File(folder, name + ".pem"),
                                new File(folder, name + "-key.pem"))
                        .trustManager(new File(folder, "ca.pem"))
                        .protocols("TLSv1.3")
                        .build());
    }
}
