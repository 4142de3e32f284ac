package mylog.discovery;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import proglog.course.GossipNode;
import proglog.course.GossipProtocol.Packet;

/// Runs [Swim] on UDP. One thread makes all calls of it, so it needs no lock.
public final class Gossip implements GossipNode {

    private static final int TICK_MILLIS = 20;

    private final DatagramSocket socket;
    private final InetSocketAddress address;
    private final Swim swim;
    private volatile Map<String, String> members; // a copy for the other threads

    private Gossip(DatagramSocket socket, String name, List<InetSocketAddress> seeds, String tag) {
        this.socket = socket;
        this.address = (InetSocketAddress) socket.getLocalSocketAddress();
        this.swim = new Swim(name, address, seeds, tag, new Random());
        this.members = Map.of(name, tag);
    }

    public static Gossip start(String name, int udpPort, List<InetSocketAddress> seeds, String tag)
            throws IOException {
        var socket = new DatagramSocket(udpPort, InetAddress.ofLiteral("127.0.0.1"));
        var gossip = new Gossip(socket, name, seeds, tag);
        Thread.ofPlatform().daemon().name("gossip-" + name).start(gossip::run);
        return gossip;
    }

    private void run() {
        var datagram = new DatagramPacket(new byte[Packet.MAX_BYTES], Packet.MAX_BYTES);
        long lastTick = System.nanoTime();
        while (!socket.isClosed()) {
            try {
                long millisToTick = TICK_MILLIS - (System.nanoTime() - lastTick) / 1_000_000;
                if (millisToTick > 0) {
                    socket.setSoTimeout((int) millisToTick);
                    socket.receive(datagram);
                    byte[] bytes = Arrays.copyOf(datagram.getData(), datagram.getLength());
                    send(swim.receive((InetSocketAddress) datagram.getSocketAddress(), bytes));
                } else {
                    // Missed ticks stay missed: a burst of them would leave no time for an ack.
                    lastTick = System.nanoTime();
                    send(swim.tick());
                }
            } catch (IOException | IllegalArgumentException _) {
                // Nothing came, a packet was lost, or a stranger sent it. Swim copes with all that.
            }
        }
    }

    private void send(List<Packet> packets) throws IOException {
        members = Map.copyOf(swim.members());
        for (Packet packet : packets) {
            socket.send(new DatagramPacket(packet.bytes(), packet.bytes().length, packet.to()));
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
    }
}
