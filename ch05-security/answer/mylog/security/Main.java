package mylog.security;

import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import mylog.grpc.LogService;
import mylog.storage.FileLog;
import proglog.course.Log;

/// `./learn run 5 "$PWD/certs" 'root produce consume' ...`: chapter 4's service over TLS. The
/// arguments are the directory of certificates, and from stage `acl` on the lines of an ACL.
public final class Main {

    private Main() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        if (arguments.length == 0 || !Files.isDirectory(Path.of(arguments[0]))) {
            System.err.println("usage: ./proglog certs; ./learn run 5 \"$PWD/certs\" [line ...]");
            System.exit(2);
        }
        int port = Integer.parseInt(System.getenv().getOrDefault("PROGLOG_PORT", "8400"));
        var address = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port);
        var builder = NettyServerBuilder.forAddress(address, Tls.forServer(Path.of(arguments[0])));
        List<String> lines = List.of(arguments).subList(1, arguments.length);
        if (!lines.isEmpty()) {
            builder.intercept(AccessList.parse(String.join("\n", lines)));
        }
        try (Log log = FileLog.open(Path.of("data", "ch05"), 1 << 20)) {
            Server server = builder.addService(new LogService(log)).build().start();
            System.out.println("serving gRPC over TLS on 127.0.0.1:" + server.getPort());
            server.awaitTermination();
        }
    }
}
