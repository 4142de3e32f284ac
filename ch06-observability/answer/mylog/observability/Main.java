package mylog.observability;

import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.opentelemetry.instrumentation.grpc.v1_6.GrpcTelemetry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import mylog.grpc.LogService;
import mylog.storage.FileLog;
import proglog.course.Log;
import proglog.course.observability.LocalTelemetry;

/// `./learn run 6`: chapter 4's service on an observed log, without TLS.
public final class Main {

    private Main() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        int port = Integer.parseInt(System.getenv().getOrDefault("PROGLOG_PORT", "8400"));
        int admin = Integer.parseInt(System.getenv().getOrDefault("PROGLOG_ADMIN_PORT", "8403"));
        var address = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port);
        try (var telemetry = LocalTelemetry.start(admin);
                Log files = FileLog.open(Path.of("data", "ch06"), 1 << 20)) {
            Server server =
                    NettyServerBuilder.forAddress(address)
                            // makes a span for each call, as a child of the header traceparent
                            .intercept(GrpcTelemetry.create(telemetry).createServerInterceptor())
                            .addService(new LogService(new ObservedLog(files, telemetry)))
                            .build()
                            .start();
            System.out.println("serving gRPC on 127.0.0.1:" + server.getPort());
            System.out.println("metrics at http://127.0.0.1:" + admin + "/metrics");
            server.awaitTermination();
        }
    }
}
