package mylog.grpc;

import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import mylog.storage.FileLog;
import proglog.course.Log;
import proglog.course.grpc.SlowConsumer;
import proglog.course.grpc.UnaryClient;

/// `./learn run 4` serves the log of chapter 3, in plaintext. `./learn run 4 call` calls that
/// server. `./learn run 4 slow` shows how much the service reads for a consumer that does not.
public final class Main {

    private Main() {}

    public static void main(String[] arguments) throws Exception {
        int port = Integer.parseInt(System.getenv().getOrDefault("PROGLOG_PORT", "8400"));
        var address = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port);
        switch (String.join(" ", arguments)) {
            case "" -> serve(address);
            case "call" -> System.out.println(UnaryClient.run(address));
            case "slow" -> System.out.println(SlowConsumer.run(LogService::new));
            default -> System.err.println("usage: ./learn run 4 [call | slow]");
        }
    }

    private static void serve(InetSocketAddress address) throws IOException, InterruptedException {
        try (Log log = FileLog.open(Path.of("data", "grpc"), 16 * 1024 * 1024)) {
            var builder = NettyServerBuilder.forAddress(address).addService(new LogService(log));
            var server = builder.build().start();
            System.out.println("serving gRPC on 127.0.0.1:" + server.getPort());
            server.awaitTermination();
        }
    }
}
