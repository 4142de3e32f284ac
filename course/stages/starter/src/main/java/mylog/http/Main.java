package mylog.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.Executors;
import proglog.course.Log;
import proglog.course.http.Race;

/// `./learn run 1` serves a log in memory; with `follow` it also prints each new record. `./learn
/// run 1 race 8` lets eight threads append, and counts the records.
public final class Main {

    private Main() {}

    public static void main(String[] arguments) throws Exception {
        Log log = new MemoryLog();
        String mode = arguments.length > 0 ? arguments[0] : "serve";
        if (mode.equals("race")) {
            System.out.println(
                    Race.run(log, arguments.length > 1 ? Integer.parseInt(arguments[1]) : 8));
            return;
        }
        int port = Integer.parseInt(System.getenv().getOrDefault("PROGLOG_PORT", "8080"));
        var address = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port);
        HttpServer server = HttpServer.create(address, 0);
        server.createContext("/", new LogHandler(log));
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.start();
        System.out.println("listening on http://127.0.0.1:" + port);
        for (long next = 0; mode.equals("follow"); ) {
            if (log.await(next, Duration.ofMinutes(1))) {
                System.out.println(next + ": " + new String(log.read(next++).orElseThrow(), UTF_8));
            }
        }
    }
}
