package proglog.course;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import proglog.Deadline;
import proglog.course.GossipProtocol.Packet;

/// Runs any [GossipProtocol] on UDP, at any address. One thread makes all calls of the protocol.
/// For many threads.
public final class UdpGossip implements GossipNode {

    private static final Duration TICK = Duration.ofMillis(20);
    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(1); // a tick may wait for DNS

    private final DatagramSocket socket;
    private final InetSocketAddress address;
    private final GossipProtocol protocol;
    private final Thread thread = Thread.ofPlatform().daemon().name("gossip").unstarted(this::run);
    private final byte[] buffer = new byte[Packet.MAX_BYTES];
    private volatile Map<String, String> members;

    private UdpGossip(InetSocketAddress listen, GossipProtocol protocol) throws IOException {
        this.protocol = protocol;
        this.members = Map.copyOf(protocol.members());
        this.socket = new DatagramSocket(listen);
        this.address = new InetSocketAddress(listen.getAddress(), socket.getLocalPort());
    }

    /// Binds `listen`, and returns. Until it is closed, the result calls `tick` every 20 ms, passes
    /// each datagram to `receive`, and sends the packets that both return.
    public static GossipNode start(InetSocketAddress listen, GossipProtocol protocol)
            throws IOException {
        var gossip = new UdpGossip(listen, protocol);
        gossip.thread.start();
        return gossip;
    }

    private void run() {
        while (!socket.isClosed()) {
            protocol.tick().forEach(this::send);
            members = Map.copyOf(protocol.members());
            Deadline nextTick = Deadline.after(TICK);
            while (!nextTick.hasPassed() && !socket.isClosed()) {
                receive(nextTick).forEach(this::send);
            }
        }
    }

    private List<Packet> receive(Deadline deadline) {
        var datagram = new DatagramPacket(buffer, buffer.length);
        try {
            socket.setSoTimeout((int) Math.max(1, deadline.remainingNanos() / 1_000_000));
            socket.receive(datagram);
            return protocol.receive(
                    new InetSocketAddress(datagram.getAddress(), datagram.getPort()),
                    Arrays.copyOf(buffer, datagram.getLength()));
        } catch (IOException | RuntimeException _) {
            return List.of(); // nothing has come, or the protocol cannot decode it
        }
    }

    private void send(Packet packet) {
        try {
            socket.send(new DatagramPacket(packet.bytes(), packet.bytes().length, packet.to()));
        } catch (IOException _) {
            // An address may have no route. To the protocol that is a lost packet.
        }
    }

    @Override
    public InetSocketAddress address() {
        return address;
    }

    @Override
    public Map<String, String> members() {
        return members;
    }

    @Override
    public void close() {
        socket.close();
        try {
            thread.join(CLOSE_LIMIT); // the port is free only when the thread has left the socket
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
