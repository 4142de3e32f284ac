package mylog.node;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import mylog.discovery.Swim;
import proglog.course.GossipNode;
import proglog.course.GossipProtocol;
import proglog.course.UdpGossip;
import proglog.course.node.Dns;

/// A [Swim], which is replaced whenever DNS gives other addresses. For one thread only.
public final class DnsGossip implements GossipProtocol {

    private static final int TICKS_PER_LOOKUP = 12;

    private record Addresses(InetSocketAddress own, List<InetSocketAddress> seeds) {}

    private final String name;
    private final String tag;
    private final Supplier<Addresses> lookUp;
    private Addresses known;
    private Swim swim;
    private long ticks;

    private DnsGossip(String name, String tag, Supplier<Addresses> lookUp) {
        this.name = name;
        this.tag = tag;
        this.lookUp = lookUp;
        this.known = lookUp.get();
        this.swim = newSwim();
    }

    public static GossipNode start(
            String name, InetSocketAddress listen, List<String> seeds, String tag, Dns dns)
            throws IOException {
        Supplier<Addresses> lookUp =
                () ->
                        new Addresses(
                                dns.find(name).orElse(listen),
                                seeds.stream().flatMap(seed -> dns.find(seed).stream()).toList());
        return UdpGossip.start(listen, new DnsGossip(name, tag, lookUp));
    }

    // To the others a new Swim is a restart, which they cope with since stage comeback.
    private Swim newSwim() {
        return new Swim(name, known.own(), known.seeds(), tag, new Random());
    }

    @Override
    public List<Packet> tick() {
        if (++ticks % TICKS_PER_LOOKUP == 0) {
            Addresses found = lookUp.get();
            if (!known.equals(found)) {
                known = found;
                swim = newSwim();
            }
        }
        return swim.tick();
    }

    @Override
    public List<Packet> receive(InetSocketAddress from, byte[] bytes) {
        return swim.receive(from, bytes);
    }

    @Override
    public Map<String, String> members() {
        return swim.members();
    }

    @Override
    public Set<String> suspects() {
        return swim.suspects();
    }
}
