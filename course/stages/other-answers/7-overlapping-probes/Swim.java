package mylog.discovery;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import proglog.course.GossipProtocol;

/// SWIM whose probes overlap, go round a ring, carry a nonce and ask helpers twice. A belief is one
/// number, its rung on the lesson's ladder. Nodes have different periods. Not thread-safe.
public final class Swim implements GossipProtocol {

    private static final int PROBE_TICKS = 30;
    private static final int SUSPICION_TICKS = 200;

    private enum Step {
        PING,
        ACK,
        TO_HELPER,
        FROM_HELPER,
        BACK_TO_HELPER
    }

    /// `rung` is three times the incarnation, plus 1 for a suspect, or 2 for the dead.
    private record Belief(String name, InetSocketAddress address, String tag, long rung) {
        Belief at(long other) {
            return new Belief(name, address, tag, other);
        }

        boolean isListed() {
            return rung % 3 != 2;
        }
    }

    private record Probe(Belief target, long nonce, long begun) {}

    private final String name;
    private final InetSocketAddress address;
    private final List<InetSocketAddress> seeds;
    private final RandomGenerator random;
    private final int period;
    private final Map<String, Belief> view = new TreeMap<>();
    private final Map<String, Long> deathTicks = new TreeMap<>(); // of the suspects
    private final Map<String, Probe> probes = new TreeMap<>();
    private final List<String> ring = new ArrayList<>(); // the other listed members
    private long now;

    public Swim(
            String name,
            InetSocketAddress address,
            List<InetSocketAddress> seeds,
            String tag,
            RandomGenerator random) {
        this.name = name;
        this.address = address;
        this.seeds = List.copyOf(seeds);
        this.random = random;
        this.period = 11 + random.nextInt(3);
        view.put(name, new Belief(name, address, tag, 0));
    }

    @Override
    public List<Packet> tick() {
        List<Packet> out = new ArrayList<>();
        for (String suspect : suspects()) {
            if (now >= deathTicks.get(suspect)) {
                Belief known = view.get(suspect);
                learn(known.at(known.rung() + 1));
            }
        }
        List.copyOf(probes.values()).forEach(probe -> pursue(probe, out));
        if (now % period == 0) {
            beginProbe(out);
            knock(out);
        }
        now++;
        return out;
    }

    private void beginProbe(List<Packet> out) {
        Collections.rotate(ring, -1);
        if (!ring.isEmpty() && !probes.containsKey(ring.getLast())) {
            var probe = new Probe(view.get(ring.getLast()), random.nextLong(), now);
            probes.put(ring.getLast(), probe);
            out.add(packet(probe.target().address(), Step.PING, probe.nonce(), name, address));
        }
    }

    private void pursue(Probe probe, List<Packet> out) {
        Belief target = probe.target();
        long age = now - probe.begun();
        if (age == PROBE_TICKS) {
            probes.remove(target.name());
            learn(target.at(target.rung() / 3 * 3 + 1));
        } else if (age == 6 || age == 18) {
            out.add(packet(target.address(), Step.PING, probe.nonce(), name, address));
            List<String> helpers = new ArrayList<>(ring);
            helpers.remove(target.name());
            Collections.shuffle(helpers, random);
            for (String helper : helpers.subList(0, Math.min(3, helpers.size()))) {
                InetSocketAddress to = view.get(helper).address();
                out.add(packet(to, Step.TO_HELPER, probe.nonce(), name, target.address()));
            }
        }
    }

    // Seeds and the dead take turns.
    private void knock(List<Packet> out) {
        Set<InetSocketAddress> silent = new LinkedHashSet<>(seeds);
        view.values().forEach(one -> silent.add(one.address()));
        view.values().stream().filter(Belief::isListed).forEach(b -> silent.remove(b.address()));
        if (!silent.isEmpty()) {
            InetSocketAddress to = List.copyOf(silent).get((int) (now / period % silent.size()));
            out.add(packet(to, Step.PING, 0, name, address));
        }
    }

    private void learn(Belief news) {
        Belief known = view.get(news.name());
        if (news.name().equals(name)) {
            if (news.rung() >= known.rung() && !news.equals(known)) {
                view.put(name, known.at(news.rung() / 3 * 3 + 3));
            }
        } else if (known == null || news.rung() > known.rung()) {
            view.put(news.name(), news);
            deathTicks.remove(news.name());
            if (news.rung() % 3 == 1) {
                deathTicks.put(news.name(), now + SUSPICION_TICKS);
            }
            if (!news.isListed()) {
                ring.remove(news.name());
            } else if (known == null || !known.isListed()) {
                ring.add(random.nextInt(ring.size() + 1), news.name());
            }
        }
    }

    @Override
    public List<Packet> receive(InetSocketAddress from, byte[] bytes) {
        try (var in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            Step step = Step.valueOf(in.readUTF());
            long nonce = in.readLong();
            String author = in.readUTF();
            InetSocketAddress far = readAddress(in);
            List<Belief> news = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                news.add(new Belief(in.readUTF(), readAddress(in), in.readUTF(), in.readLong()));
            }
            news.forEach(this::learn);
            return switch (step) {
                case PING -> List.of(packet(from, Step.ACK, nonce, name, address));
                case TO_HELPER -> List.of(packet(far, Step.FROM_HELPER, nonce, author, from));
                case FROM_HELPER -> List.of(packet(from, Step.BACK_TO_HELPER, nonce, name, far));
                case BACK_TO_HELPER -> List.of(packet(far, Step.ACK, nonce, author, from));
                case ACK -> {
                    Probe probe = probes.get(author);
                    if (probe != null && probe.nonce() == nonce) {
                        probes.remove(author);
                    }
                    yield List.of();
                }
            };
        } catch (IOException | IllegalArgumentException _) {
            return List.of(); // not a message
        }
    }

    /// `far` is the end of an indirect probe that this packet does not touch.
    private Packet packet(
            InetSocketAddress to, Step step, long nonce, String author, InetSocketAddress far) {
        var bytes = new ByteArrayOutputStream();
        try (var out = new DataOutputStream(bytes)) {
            out.writeUTF(step.name());
            out.writeLong(nonce);
            out.writeUTF(author);
            writeAddress(out, far);
            out.writeInt(view.size());
            for (Belief one : view.values()) {
                out.writeUTF(one.name());
                writeAddress(out, one.address());
                out.writeUTF(one.tag());
                out.writeLong(one.rung());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Packet(to, bytes.toByteArray());
    }

    private static void writeAddress(DataOutputStream out, InetSocketAddress at)
            throws IOException {
        byte[] host = at.getAddress().getAddress();
        out.writeByte(host.length);
        out.write(host);
        out.writeShort(at.getPort());
    }

    private static InetSocketAddress readAddress(DataInputStream in) throws IOException {
        InetAddress host = InetAddress.getByAddress(in.readNBytes(in.readUnsignedByte()));
        return new InetSocketAddress(host, in.readUnsignedShort());
    }

    @Override
    public Map<String, String> members() {
        Map<String, String> tags = new TreeMap<>();
        view.values().stream().filter(Belief::isListed).forEach(b -> tags.put(b.name(), b.tag()));
        return tags;
    }

    @Override
    public Set<String> suspects() {
        return new TreeSet<>(deathTicks.keySet());
    }
}
