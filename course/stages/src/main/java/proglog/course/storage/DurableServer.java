package proglog.course.storage;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import proglog.course.Log;
import proglog.course.ReadersClass;

/// `./learn run 3 serve`: the reader's handler of chapter 1 in front of the reader's `FileLog`. It
/// runs until it is killed, and never closes the log, which has to survive that.
final class DurableServer {

    private static final int SEGMENT_BYTES = 1 << 20;

    private DurableServer() {}

    public static void main(String[] arguments) throws IOException {
        int port = Integer.parseInt(System.getenv().getOrDefault("PROGLOG_PORT", "8080"));
        // The port comes first, so that a second server fails before it touches the files.
        HttpServer server =
                HttpServer.create(
                        new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port), 0);
        Log log =
                new ReadersClass("storage.FileLog")
                        .call(Log.class, "open", Path.of("data", "http"), SEGMENT_BYTES);
        server.createContext(
                "/", new ReadersClass("http.LogHandler").create(HttpHandler.class, log));
        server.setExecutor(Thread::startVirtualThread);
        server.start();
        IO.println("listening on http://127.0.0.1:" + server.getAddress().getPort());
    }
}
