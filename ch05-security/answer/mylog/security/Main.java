package mylog.security;

import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import mylog.grpc.LogService;
import mylog.storage.FileLog;
import proglog.course.Log;

/// `./learn run 5 [access list]`: chapter 4's service over TLS, and behind an access list if its
/// file is named. Paths begin at the project's folder.
public final class Main {

    private Main() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path certs = Path.of("certs");
        if (!Files.isDirectory(certs)) {
            System.err.println("no certificates: ./proglog certs --dir " + certs.toAbsolutePath());
            System.exit(1);
        }
        int port = Integer.parseInt(System.getenv().getOrDefault("PROGLOG_PORT", "8400"));
        var address = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port);
        var builder = NettyServerBuilder.forAddress(address, Tls.forServer(certs));
        if (arguments.length > 0) {
            builder.intercept(AccessList.parse(Files.readString(Path.of(arguments[0]))));
        }
        try (Log log = FileLog.open(Path.of("data", "ch05"), 1 << 20)) {
            Server server = builder.addService(new LogService(log)).build().start();
            System.out.println("serving gRPC over TLS on 127.0.0.1:" + server.getPort());
            server.awaitTermination();
        }
    }
}
