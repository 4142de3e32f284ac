package proglog.course.discovery;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import proglog.course.GossipProtocol;
import proglog.course.GossipProtocol.Packet;
import proglog.course.Story;
import proglog.course.discovery.Event.Kind;

/// Nodes, the links between them, and time in ticks. The same random seed gives the same run. For
/// one thread only.
///
/// In each tick, every running node first receives the packets that are due, and then ticks. A
/// packet takes one or two ticks, so packets overtake each other. No socket is opened.
final class SimulatedNetwork {

    /// The delay of a link that delivers nothing.
    static final int CUT = -1;

    private static final int MOST_IN_FLIGHT = 10_000;

    private record InFlight(int due, InetSocketAddress from, Packet packet) {}

    private record Link(String from, String to) {}

    final Timeline timeline = new Timeline();
    private final GossipProtocol.Factory factory;
    private final SplittableRandom random;
    private final Map<String, SimulatedNode> running = new TreeMap<>();
    private final Map<String, InetSocketAddress> addresses = new HashMap<>();
    private final Map<InetSocketAddress, String> names = new HashMap<>();
    private final Map<Link, Integer> delays = new HashMap<>();
    private final List<InFlight> inFlight = new ArrayList<>();
    private final List<InFlight> past = new ArrayList<>();
    private Predicate<String> isObserved = _ -> true;
    private double loss;
    private int now;
    private int sent;
    private int repeated;

    SimulatedNetwork(GossipProtocol.Factory factory, long seed) {
        this.factory = factory;
        this.random = new SplittableRandom(seed);
    }

    int now() {
        return now;
    }

    /// How many packets all nodes have sent.
    int sent() {
        return sent;
    }

    /// The nodes that were started and not killed, by name.
    Collection<SimulatedNode> running() {
        return running.values();
    }

    /// Puts a line of the script on the timeline.
    void tell(String text) {
        timeline.add(new Event(now, Kind.SCRIPT, "", "", text));
    }

    void start(String name, String tag, List<String> seeds) {
        InetSocketAddress address = address(name);
        List<InetSocketAddress> places = seeds.stream().map(seed -> copy(address(seed))).toList();
        GossipProtocol protocol = factory.create(name, address, places, tag, random.split());
        running.put(name, new SimulatedNode(name, address, tag, protocol));
    }

    void kill(String name) {
        running.remove(name);
    }

    /// Gives `name` another address for its next start.
    void move(String name) {
        addresses.remove(name);
    }

    /// Gives the address of `name`, which has crashed, to `heir` for its next start.
    void handOver(String name, String heir) {
        tell(heir + " gets the address that " + name + " had");
        InetSocketAddress address = Objects.requireNonNull(addresses.remove(name));
        addresses.put(heir, address);
        names.put(address, heir);
    }

    /// A paused node gets no ticks, and its packets wait for it.
    void pause(String name, boolean isPaused) {
        Objects.requireNonNull(running.get(name)).isPaused = isPaused;
    }

    /// Adds `ticks` to the way of each packet in one direction, or loses them all: [#CUT].
    void delay(String from, String to, int ticks) {
        delays.put(new Link(from, to), ticks);
    }

    /// From now on, asks no other node what it believes. That saves time among hundreds.
    void observeOnly(String name) {
        isObserved = name::equals;
    }

    void repairLinks() {
        delays.clear();
    }

    /// Loses this share of all packets, and delivers the same share twice, the copy late.
    void lose(double share) {
        loss = share;
    }

    /// Delivers a copy of a random packet of the whole run in the next tick, if it has a receiver.
    void repeatAnOldPacket() {
        repeat(past.get(random.nextInt(past.size())));
    }

    /// Delivers a copy of each packet that was due by `tick` in the next tick.
    void repeatPacketsUntil(int tick) {
        past.stream().takeWhile(old -> old.due() <= tick).forEach(this::repeat);
    }

    /// How many copies of old packets the script has delivered.
    int repeated() {
        return repeated;
    }

    private void repeat(InFlight old) {
        repeated++;
        String from = names.getOrDefault(old.from(), "");
        String to = names.getOrDefault(old.packet().to(), "");
        String text =
                "%s gets a copy of the packet that %s sent before tick %s"
                        .formatted(to, from, old.due());
        timeline.add(new Event(now + 1, Kind.LATE, from, to, text));
        inFlight.add(new InFlight(now + 1, old.from(), old.packet()));
    }

    void step() {
        now++;
        for (SimulatedNode node : running.values()) {
            if (!node.isPaused) {
                for (InFlight one : takeDue(node.address)) {
                    send(
                            node,
                            node.protocol.receive(copy(one.from()), one.packet().bytes().clone()));
                }
                send(node, node.protocol.tick());
                if (isObserved.test(node.name)) {
                    node.observe(now).forEach(timeline::add);
                }
            }
        }
        inFlight.removeIf(one -> one.due() <= now && !isBound(one.packet().to()));
    }

    private List<InFlight> takeDue(InetSocketAddress to) {
        List<InFlight> due = new ArrayList<>();
        inFlight.removeIf(one -> one.due() <= now && one.packet().to().equals(to) && due.add(one));
        return due;
    }

    private void send(SimulatedNode sender, List<Packet> packets) {
        for (Packet packet : packets) {
            sent++;
            String to = names.getOrDefault(packet.to(), packet.to() + ", which no node has");
            int delay = delays.getOrDefault(new Link(sender.name, to), 0);
            if (!isBound(packet.to())) {
                record(Kind.LOST, sender, to, "; no node runs at that address");
            } else if (delay == CUT) {
                record(Kind.LOST, sender, to, "; the cut link loses it");
            } else if (random.nextDouble() < loss) {
                record(Kind.LOST, sender, to, "; the network loses it");
            } else {
                record(Kind.SENT, sender, to, delay > 0 ? "; it is " + delay + " ticks late" : "");
                carry(sender, packet, delay + random.nextInt(1, 3));
                if (random.nextDouble() < loss) {
                    carry(sender, packet, delay + random.nextInt(1, 30));
                }
            }
        }
    }

    private void record(Kind kind, SimulatedNode sender, String to, String fate) {
        String text = sender.name + " sends a packet to " + to + fate;
        timeline.add(new Event(now, kind, sender.name, to, text));
    }

    private void carry(SimulatedNode sender, Packet packet, int ticks) {
        Packet copy = new Packet(packet.to(), packet.bytes().clone());
        inFlight.add(new InFlight(now + ticks, sender.address, copy));
        past.add(inFlight.getLast());
        if (inFlight.size() > MOST_IN_FLIGHT) {
            throw new Story(
                    "At tick %s, more than %s packets are on their way."
                            .formatted(now, MOST_IN_FLIGHT),
                    List.of(),
                    "Do packets multiply? An answer must not be answered in turn.");
        }
    }

    private boolean isBound(InetSocketAddress address) {
        SimulatedNode node = running.get(names.getOrDefault(address, ""));
        return node != null && node.address.equals(address);
    }

    // A socket, too, makes a new object for the sender of each datagram.
    private static InetSocketAddress copy(InetSocketAddress address) {
        return new InetSocketAddress(address.getAddress(), address.getPort());
    }

    // Some nodes share a host, as on a laptop, and some a port, as in a data centre.
    private InetSocketAddress address(String name) {
        return addresses.computeIfAbsent(
                name,
                _ -> {
                    int number = names.size() + 1;
                    InetAddress host =
                            InetAddress.ofLiteral(
                                    "127.0.%s.%s".formatted(number / 500, 1 + number / 2 % 250));
                    InetSocketAddress address =
                            new InetSocketAddress(host, 40_000 + (number + 1) / 2);
                    names.put(address, name);
                    return address;
                });
    }
}
