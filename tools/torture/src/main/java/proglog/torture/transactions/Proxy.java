package proglog.torture.transactions;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import javax.net.SocketFactory;
import org.apache.kafka.common.requests.RequestHeader;

/// Stands between clients and the nodes of the run, with a port on the loopback address for each
/// node. It speaks plain text with the clients, so that it can read their requests. For many
/// threads.
final class Proxy implements AutoCloseable {

    private static final int CONNECT_MILLIS = 5_000;
    private static final int RESPONSE_MILLIS = 90_000; // longer than a node is paused

    private final SocketFactory sockets;
    private final Faults faults;
    private final Responses responses;

    // All are guarded by this.
    private final Map<InetSocketAddress, InetSocketAddress> ports = new HashMap<>();
    private final Set<Closeable> open = new HashSet<>();
    private final Set<Thread> threads = new HashSet<>();
    private boolean isClosed;

    /// Decides what happens to requests. For many threads.
    interface Faults {

        /// The fault of a request that has just come. It may hold the request up for a moment.
        RequestFault choose(RequestHeader header) throws InterruptedException;

        /// One of [RequestFault#OF_RESPONSES] or none, for a heartbeat of KIP-848 whose response
        /// has an assignment.
        RequestFault chooseForAssignment();

        /// Returns when a request that the proxy has kept should reach its node.
        void awaitLateDelivery(RequestHeader header) throws InterruptedException;

        /// Returns when a response that the proxy has kept should reach its client.
        void awaitLateResponse(RequestHeader header) throws InterruptedException;

        void note(String event);
    }

    /// Work with sockets, which ends when one of them does.
    interface Work {
        void run() throws IOException, InterruptedException;
    }

    /// @param sockets makes the connections to the nodes
    /// @param protocol the newest protocol of which the clients learn
    Proxy(SocketFactory sockets, Protocol protocol, Faults faults) {
        this.sockets = sockets;
        this.faults = faults;
        this.responses = new Responses(protocol, this::open);
    }

    /// The address that stands for `node`. The first call for a node opens its port.
    synchronized InetSocketAddress open(InetSocketAddress node) {
        return ports.computeIfAbsent(node, this::listen);
    }

    private InetSocketAddress listen(InetSocketAddress node) {
        try {
            ServerSocket port = own(new ServerSocket(0, 0, InetAddress.getLoopbackAddress()));
            start(() -> {
                while (true) {
                    Socket client = own(port.accept());
                    start(() -> serve(client, node));
                }
            });
            return new InetSocketAddress(port.getInetAddress(), port.getLocalPort());
        } catch (IOException failure) {
            throw new UncheckedIOException("the proxy cannot open a port", failure);
        }
    }

    private void serve(Socket client, InetSocketAddress address)
            throws IOException, InterruptedException {
        try (client;
                Socket node = sockets.createSocket()) {
            client.setTcpNoDelay(true);
            node.setTcpNoDelay(true);
            node.setSoTimeout(RESPONSE_MILLIS);
            node.connect(address, CONNECT_MILLIS);
            ProxiedConnection connection = new ProxiedConnection(client, node, faults, responses);
            start(connection::passRequests);
            connection.passResponses();
        } finally {
            synchronized (this) {
                open.remove(client);
            }
        }
    }

    private synchronized <T extends Closeable> T own(T socket) throws IOException {
        if (isClosed) {
            socket.close();
            throw new IOException("the proxy is closed");
        }
        open.add(socket);
        return socket;
    }

    private synchronized void start(Work work) {
        if (!isClosed) {
            threads.add(Thread.ofVirtual().name("proxy").start(() -> run(work)));
        }
    }

    private void run(Work work) {
        try {
            work.run();
        } catch (IOException | UncheckedIOException _) {
            // a node or a client has gone, and the client sees a closed connection
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            synchronized (this) {
                threads.remove(Thread.currentThread());
            }
        }
    }

    /// Closes all ports and connections, and drops the requests that are still kept.
    @Override
    public void close() throws IOException {
        Set<Closeable> closing;
        synchronized (this) {
            isClosed = true;
            closing = Set.copyOf(open);
            threads.forEach(Thread::interrupt); // which closes a virtual thread's socket
        }
        for (Closeable socket : closing) {
            socket.close();
        }
    }
}
