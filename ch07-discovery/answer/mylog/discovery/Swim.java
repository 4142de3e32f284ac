package mylog.discovery;

import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import mylog.discovery.Member.State;
import mylog.discovery.Message.Kind;
import proglog.course.GossipProtocol;

/// Probes one member in each period: directly, then through helpers, and then it suspects it.
public final class Swim implements GossipProtocol {

    private static final int PERIOD_TICKS = 15;
    private static final int ACK_TICKS = 5;
    private static final int HELPERS = 3;

    private final InetSocketAddress address;
    private final List<InetSocketAddress> seeds;
    private final RandomGenerator random;
    private final View view;
    private final List<Member> unanswered = new ArrayList<>(); // this period's target, or empty
    private long now;

    public Swim(
            String name,
            InetSocketAddress address,
            List<InetSocketAddress> seeds,
            String tag,
            RandomGenerator random) {
        this.address = address;
        this.seeds = List.copyOf(seeds);
        this.random = random;
        this.view = new View(new Member(name, address, tag, 0, State.ALIVE));
    }

    @Override
    public List<Packet> tick() {
        view.tick();
        return switch ((int) (now++ % PERIOD_TICKS)) {
            case 0 -> probe();
            case ACK_TICKS -> probeIndirectly();
            default -> List.of();
        };
    }

    private List<Packet> probe() {
        unanswered.forEach(silent -> view.merge(silent.as(State.SUSPECT)));
        unanswered.clear();
        unanswered.addAll(pick(1, peers()));
        List<InetSocketAddress> targets = new ArrayList<>(pick(1, silentAddresses()));
        unanswered.forEach(target -> targets.add(target.address()));
        return targets.stream().map(to -> packet(to, Kind.PING, address, to)).toList();
    }

    // A seed may start late, and a dead member may only have been cut off.
    private List<InetSocketAddress> silentAddresses() {
        List<InetSocketAddress> silent = new ArrayList<>(seeds);
        view.in(State.DEAD).forEach(dead -> silent.add(dead.address()));
        silent.removeAll(living().stream().map(Member::address).toList());
        return silent;
    }

    private List<Packet> probeIndirectly() {
        List<Packet> requests = new ArrayList<>();
        for (Member target : unanswered) {
            List<Member> others = peers().stream().filter(peer -> !peer.equals(target)).toList();
            for (Member by : pick(HELPERS, others)) {
                requests.add(packet(by.address(), Kind.PING_REQUEST, address, target.address()));
            }
        }
        return requests;
    }

    @Override
    public List<Packet> receive(InetSocketAddress from, byte[] bytes) {
        Message message = Message.decode(bytes);
        message.view().forEach(view::merge);
        InetSocketAddress prober = message.prober();
        InetSocketAddress target = message.target();
        return switch (message.kind()) {
            case PING -> List.of(packet(from, Kind.ACK, prober, target));
            case PING_REQUEST -> List.of(packet(target, Kind.PING, prober, target));
            case ACK -> {
                unanswered.removeIf(member -> member.address().equals(target));
                boolean isMine = prober.equals(address);
                yield isMine ? List.of() : List.of(packet(prober, Kind.ACK, prober, target));
            }
        };
    }

    @Override
    public Map<String, String> members() {
        return living().stream().collect(toMap(Member::name, Member::tag));
    }

    @Override
    public Set<String> suspects() {
        return view.in(State.SUSPECT).stream().map(Member::name).collect(toSet());
    }

    private List<Member> living() {
        return view.in(State.ALIVE, State.SUSPECT);
    }

    private List<Member> peers() {
        return living().stream().filter(member -> !member.address().equals(address)).toList();
    }

    private <T> List<T> pick(int most, List<T> candidates) {
        List<T> shuffled = new ArrayList<>(candidates);
        Collections.shuffle(shuffled, random);
        return shuffled.stream().limit(most).toList();
    }

    private Packet packet(
            InetSocketAddress to, Kind kind, InetSocketAddress prober, InetSocketAddress target) {
        return new Packet(to, new Message(kind, prober, target, view.in(State.values())).encode());
    }
}
