package mylog.discovery;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import proglog.course.GossipProtocol;

/// SWIM closer to the paper, in lines of text. Probes go round robin and have sequence numbers, a
/// helper remembers whom it probes for, and a packet carries only a few pieces of recent news. A
/// rare exchange of whole views repairs the rest. Its periods are longer than the model answer's.
public final class Swim implements GossipProtocol {

    private static final int PERIOD = 20;
    private static final int ACK_WAIT = 8;
    private static final int SUSPICION = 150;
    private static final int SYNC = 60;
    private static final int NEWS_IN_A_PACKET = 8;
    private static final int REPEATS = 15;
    private static final int ALIVE = 0;
    private static final int SUSPECT = 1;
    private static final int DEAD = 2;

    private record Entry(String name, InetSocketAddress address, String tag, int life, int state) {

        static Entry parse(String line) {
            String[] words = line.split(" ", -1);
            return new Entry(
                    URLDecoder.decode(words[0], UTF_8),
                    new InetSocketAddress(words[1], Integer.parseInt(words[2])),
                    URLDecoder.decode(words[3], UTF_8),
                    Integer.parseInt(words[4]),
                    Integer.parseInt(words[5]));
        }

        String line() {
            return String.join(
                    " ",
                    URLEncoder.encode(name, UTF_8),
                    address.getAddress().getHostAddress(),
                    String.valueOf(address.getPort()),
                    URLEncoder.encode(tag, UTF_8),
                    String.valueOf(life),
                    String.valueOf(state));
        }

        Entry with(int newLife, int newState) {
            return new Entry(name, address, tag, newLife, newState);
        }
    }

    private record Errand(InetSocketAddress prober, String sequence, int since) {}

    private final List<InetSocketAddress> seeds;
    private final RandomGenerator random;
    private final Map<String, Entry> others = new TreeMap<>();
    private final Map<String, Integer> changedAt = new HashMap<>();
    private final Map<String, Integer> timesTold = new TreeMap<>();
    private final Map<String, Errand> errands = new HashMap<>();
    private final List<String> round = new ArrayList<>();
    private Entry self;
    private Entry target;
    private String awaited = "";
    private int sequence;
    private int now;

    public Swim(
            String name,
            InetSocketAddress address,
            List<InetSocketAddress> seeds,
            String tag,
            RandomGenerator random) {
        this.self = new Entry(name, address, tag, 0, ALIVE);
        this.target = self;
        this.seeds = seeds;
        this.random = random;
    }

    @Override
    public List<Packet> tick() {
        List<Packet> out = new ArrayList<>();
        errands.values().removeIf(errand -> now - errand.since() > PERIOD);
        for (Entry one : living()) {
            if (one.state() == SUSPECT && now - changedAt.get(one.name()) > SUSPICION) {
                learn(one.with(one.life(), DEAD));
            }
        }
        if (now % PERIOD == 0) {
            probe(out);
        } else if (now % PERIOD == ACK_WAIT && !awaited.isEmpty()) {
            List<Entry> helpers = living();
            helpers.removeIf(one -> one.name().equals(target.name()));
            Collections.shuffle(helpers, random);
            for (Entry helper : helpers.subList(0, Math.min(2, helpers.size()))) {
                out.add(packet(helper.address(), "ask " + awaited, List.of(target)));
            }
        }
        if (now++ % SYNC == 0) {
            sync(out);
        }
        return out;
    }

    private void probe(List<Packet> out) {
        if (!awaited.isEmpty()) {
            learn(target.with(target.life(), SUSPECT));
            awaited = "";
        }
        round.removeIf(name -> others.get(name).state() == DEAD);
        if (round.isEmpty()) {
            living().forEach(one -> round.add(one.name()));
            Collections.shuffle(round, random);
        }
        if (!round.isEmpty()) {
            target = others.get(round.removeLast());
            awaited = String.valueOf(++sequence);
            out.add(packet(target.address(), "ping " + awaited, List.of(target)));
        }
    }

    private void sync(List<Packet> out) {
        List<InetSocketAddress> partners = new ArrayList<>(seeds);
        others.values().stream()
                .filter(one -> one.state() == DEAD)
                .forEach(one -> partners.add(one.address()));
        List<Entry> living = living();
        living.forEach(one -> partners.removeIf(one.address()::equals));
        partners.removeIf(self.address()::equals);
        if (!living.isEmpty()) {
            partners.add(living.get(random.nextInt(living.size())).address());
        }
        partners.forEach(to -> out.add(packet(to, "push 0", List.copyOf(others.values()))));
    }

    @Override
    public List<Packet> receive(InetSocketAddress from, byte[] bytes) {
        List<String> lines = new String(bytes, UTF_8).lines().toList();
        String[] head = lines.getFirst().split(" ");
        List<Entry> news = lines.stream().skip(1).map(Entry::parse).toList();
        news.forEach(this::learn);
        String number = head[1];
        switch (head[0]) {
            case "ping":
                return List.of(packet(from, "ack " + number, List.of()));
            case "push":
                return List.of(packet(from, "pull 0", List.copyOf(others.values())));
            case "ask":
                errands.put(String.valueOf(++sequence), new Errand(from, number, now));
                return List.of(packet(news.getFirst().address(), "ping " + sequence, List.of()));
            case "ack":
                awaited = number.equals(awaited) ? "" : awaited;
                Errand errand = errands.remove(number);
                return errand == null
                        ? List.of()
                        : List.of(packet(errand.prober(), "ack " + errand.sequence(), List.of()));
            default:
                return List.of();
        }
    }

    private void learn(Entry news) {
        Entry known = others.get(news.name());
        if (news.name().equals(self.name())) {
            if (news.life() >= self.life() && !news.equals(self)) {
                self = self.with(news.life() + 1, ALIVE);
            }
        } else if (known == null
                || 3 * news.life() + news.state() > 3 * known.life() + known.state()) {
            others.put(news.name(), news);
            changedAt.put(news.name(), now);
            timesTold.put(news.name(), 0);
        }
    }

    private Packet packet(InetSocketAddress to, String head, List<Entry> first) {
        List<Entry> news = new ArrayList<>(first);
        news.add(self);
        List<String> freshest =
                timesTold.keySet().stream()
                        .sorted(Comparator.comparing(timesTold::get))
                        .limit(NEWS_IN_A_PACKET)
                        .toList();
        for (String name : freshest) {
            news.add(others.get(name));
            timesTold.compute(name, (_, times) -> times < REPEATS ? times + 1 : null);
        }
        StringBuilder text = new StringBuilder(head);
        news.forEach(one -> text.append('\n').append(one.line()));
        return new Packet(to, text.toString().getBytes(UTF_8));
    }

    private List<Entry> living() {
        List<Entry> living = new ArrayList<>(others.values());
        living.removeIf(one -> one.state() == DEAD);
        return living;
    }

    @Override
    public Map<String, String> members() {
        Map<String, String> tags = new HashMap<>(Map.of(self.name(), self.tag()));
        living().forEach(one -> tags.put(one.name(), one.tag()));
        return tags;
    }

    @Override
    public Set<String> suspects() {
        Set<String> names = new TreeSet<>(others.keySet());
        names.removeIf(name -> others.get(name).state() != SUSPECT);
        return names;
    }
}
