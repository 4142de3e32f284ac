package proglog.grpc;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Forwards connections to a server, and breaks them on request. For many threads.
final class Relay implements AutoCloseable {

    private final ServerSocket listener;
    private final InetSocketAddress server;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private volatile long mostSent = Long.MAX_VALUE; // written by the test

    private Relay(ServerSocket listener, InetSocketAddress server) {
        this.listener = listener;
        this.server = server;
    }

    /// Starts a relay to `server` on a free port.
    static Relay to(InetSocketAddress server) {
        try {
            Relay relay =
                    new Relay(new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1")), server);
            Thread.ofVirtual().name("relay").start(relay::accept);
            return relay;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Where clients connect.
    InetSocketAddress address() {
        return (InetSocketAddress) listener.getLocalSocketAddress();
    }

    /// Of each new connection, only the client's first `bytes` reach the server.
    void passOnly(long bytes) {
        mostSent = bytes;
    }

    /// Resets all connections, at both ends.
    void cut() {
        sockets.forEach(Relay::reset);
        sockets.clear();
    }

    private static void reset(Socket socket) {
        try {
            socket.setSoLinger(true, 0);
            socket.close();
        } catch (IOException _) {
            // closed already
        }
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                Socket onward = new Socket(server.getAddress(), server.getPort());
                sockets.add(client);
                sockets.add(onward);
                Thread.ofVirtual().name("relay").start(() -> forward(client, onward, mostSent));
                Thread.ofVirtual()
                        .name("relay")
                        .start(() -> forward(onward, client, Long.MAX_VALUE));
            }
        } catch (IOException _) {
            // closed
        }
    }

    private static void forward(Socket from, Socket to, long most) {
        try (from;
                to) {
            InputStream in = from.getInputStream();
            byte[] part = new byte[16 * 1024];
            long left = most;
            for (int count = in.read(part); count >= 0; count = in.read(part)) {
                int passed = (int) Math.min(count, left);
                to.getOutputStream().write(part, 0, passed);
                left -= passed;
            }
        } catch (IOException _) {
            // one end has closed, so the other is closed too
        }
    }

    @Override
    public void close() {
        try {
            listener.close();
            cut();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
