package mylog.discovery;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import mylog.discovery.Member.State;
import mylog.discovery.Message.Kind;
import proglog.course.GossipProtocol;

/// Probes one member in each period: directly, then through helpers, and then it suspects it.
public final class Swim implements GossipProtocol {

    private static final int PERIOD_TICKS = 15;
    private static final int ACK_TICKS = 5;
    private static final int HELPERS = 3;

    private final Member self;
    private final List<InetSocketAddress> seeds;
    private final RandomGenerator random;
    private final View view;
    private List<Member> unanswered = List.of(); // this period's target, until its ack comes
    private long now;

    public Swim(
            String name,
            InetSocketAddress address,
            List<InetSocketAddress> seeds,
            String tag,
            RandomGenerator random) {
        this.self = new Member(name, address, tag, 0, State.ALIVE);
        this.seeds = List.copyOf(seeds);
        this.random = random;
        this.view = new View(self);
    }

    @Override
    public List<Packet> tick() {
        view.tick();
        return switch ((int) (now++ % PERIOD_TICKS)) {
            case 0 -> probe();
            case ACK_TICKS -> unanswered.isEmpty() ? List.of() : askHelpers(unanswered.getFirst());
            default -> List.of();
        };
    }

    private List<Packet> probe() {
        unanswered.forEach(silent -> view.merge(silent.as(State.SUSPECT)));
        unanswered = pick(1, except(self, view.living()));
        List<Packet> pings = new ArrayList<>();
        unanswered.forEach(target -> pings.add(packet(target.address(), Kind.PING, self, target)));
        pick(1, silentAddresses()).forEach(to -> pings.add(packet(to, Kind.PING, self, self)));
        return pings;
    }

    // A seed may start late.
    private List<InetSocketAddress> silentAddresses() {
        List<InetSocketAddress> silent = new ArrayList<>(seeds);
        silent.removeAll(view.living().stream().map(Member::address).toList());
        return silent;
    }

    private List<Packet> askHelpers(Member target) {
        return pick(HELPERS, except(target, except(self, view.living()))).stream()
                .map(helper -> packet(helper.address(), Kind.PING_REQUEST, self, target))
                .toList();
    }

    @Override
    public List<Packet> receive(InetSocketAddress from, byte[] bytes) {
        Message message = Message.decode(bytes);
        message.view().forEach(view::merge);
        Member prober = message.prober();
        Member target = message.target();
        return switch (message.kind()) {
            case PING -> List.of(packet(from, Kind.ACK, prober, self));
            case PING_REQUEST -> List.of(packet(target.address(), Kind.PING, prober, target));
            case ACK -> {
                unanswered = except(target, unanswered);
                InetSocketAddress to = prober.address(); // a helper passes the ack on
                boolean isMine = to.equals(self.address());
                yield isMine ? List.of() : List.of(packet(to, Kind.ACK, prober, target));
            }
        };
    }

    @Override
    public Map<String, String> members() {
        return view.living().stream().collect(Collectors.toMap(Member::name, Member::tag));
    }

    @Override
    public Set<String> suspects() {
        return view.in(State.SUSPECT).stream().map(Member::name).collect(Collectors.toSet());
    }

    private static List<Member> except(Member one, List<Member> members) {
        return members.stream().filter(member -> !member.name().equals(one.name())).toList();
    }

    private <T> List<T> pick(int most, List<T> candidates) {
        List<T> shuffled = new ArrayList<>(candidates);
        Collections.shuffle(shuffled, random);
        return shuffled.stream().limit(most).toList();
    }

    private Packet packet(InetSocketAddress to, Kind kind, Member prober, Member target) {
        return new Packet(to, new Message(kind, prober, target, view.in(State.values())).encode());
    }
}
