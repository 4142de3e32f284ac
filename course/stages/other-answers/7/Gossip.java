package mylog.discovery;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import proglog.course.GossipNode;
import proglog.course.GossipProtocol.Packet;

/// Runs [Swim] on a channel, with a timer, a thread that receives, and a lock between them.
public final class Gossip implements GossipNode {

    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(2);
    private final DatagramChannel channel;
    private final InetSocketAddress address;
    private final Swim swim;

    private Gossip(DatagramChannel channel, InetSocketAddress address, Swim swim) {
        this.channel = channel;
        this.address = address;
        this.swim = swim;
    }

    public static Gossip start(String name, int udpPort, List<InetSocketAddress> seeds, String tag)
            throws IOException {
        DatagramChannel channel = DatagramChannel.open();
        try {
            channel.bind(new InetSocketAddress("127.0.0.1", udpPort));
        } catch (IOException e) {
            channel.close();
            throw e;
        }
        var address = (InetSocketAddress) channel.getLocalAddress();
        Swim swim = new Swim(name, address, seeds, tag, new Random());
        Gossip node = new Gossip(channel, address, swim);
        node.threads.execute(node::listen);
        node.threads.scheduleWithFixedDelay(
                () -> node.step(swim::tick), 0, 20, TimeUnit.MILLISECONDS);
        return node;
    }

    private void listen() {
        ByteBuffer buffer = ByteBuffer.allocate(Packet.MAX_BYTES);
        try {
            while (true) {
                var from = (InetSocketAddress) channel.receive(buffer.clear());
                step(() -> swim.receive(from, Arrays.copyOf(buffer.array(), buffer.position())));
            }
        } catch (IOException _) {
            // The channel is closed.
        }
    }

    private synchronized void step(Supplier<List<Packet>> call) {
        try {
            for (Packet packet : call.get()) {
                channel.send(ByteBuffer.wrap(packet.bytes()), packet.to());
            }
        } catch (IOException | RuntimeException _) {
            // The packet counts as lost.
        }
    }

    @Override
    public InetSocketAddress address() {
        return address;
    }

    @Override
    public synchronized Map<String, String> members() {
        return swim.members();
    }

    @Override
    public void close() {
        threads.shutdownNow(); // an interrupt closes the channel, too
        try {
            channel.close();
        } catch (IOException _) {
            // Nothing is left to do with it.
        }
    }
}
