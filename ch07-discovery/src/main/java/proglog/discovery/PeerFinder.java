package proglog.discovery;

import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.background.BackgroundFailures;
import proglog.background.BackgroundThread;

/// Keeps looking for members: at the seed addresses, at the addresses of failed members, and among
/// the members that others know. So it finds nodes that start later, that have moved, and that were
/// partitioned away. It has a thread of its own.
final class PeerFinder implements AutoCloseable {

    private static final Logger logger = LoggerFactory.getLogger(PeerFinder.class);

    private final SeedAddresses places;
    private final UnknownPeers unknownPeers;
    private final PeerExchange peerExchange;
    private final Swim swim;
    private final Duration period;
    private final RandomGenerator random;
    private final ChangeFilter changes = new ChangeFilter();
    private final BackgroundThread thread;

    private PeerFinder(
            SeedAddresses places,
            UnknownPeers unknownPeers,
            PeerExchange peerExchange,
            Swim swim,
            Duration period,
            RandomGenerator random) {
        this.places = places;
        this.unknownPeers = unknownPeers;
        this.peerExchange = peerExchange;
        this.swim = swim;
        this.period = period;
        this.random = random;
        this.thread =
                new BackgroundThread(Thread.ofVirtual().name("membership-peer-finder"), this::run);
    }

    static PeerFinder start(
            SeedAddresses places,
            UnknownPeers unknownPeers,
            PeerExchange peerExchange,
            Swim swim,
            Duration period,
            RandomGenerator random) {
        PeerFinder finder =
                new PeerFinder(places, unknownPeers, peerExchange, swim, period, random);
        finder.thread.start();
        return finder;
    }

    private void run() throws InterruptedException {
        while (true) {
            Set<String> possible = new LinkedHashSet<>(places.look());
            logUnresolved(places.unknown());
            MembershipView now = unknownPeers.view().get();
            now.failed().forEach(member -> possible.add(member.address()));
            possible.removeIf(place -> !unknownPeers.mayBeAt(place));
            possible.forEach(swim::probe);
            possible.forEach(this::ask);
            askOneOf(now.alive());
            Thread.sleep(period);
        }
    }

    private void logUnresolved(List<String> names) {
        if (changes.isNew("names", names.toString()) && !names.isEmpty()) {
            logger.warn("cannot look up {}, will retry", String.join(", ", names));
        }
    }

    private void askOneOf(List<Member> members) {
        if (!members.isEmpty()) {
            ask(members.get(random.nextInt(members.size())).address());
        }
    }

    private void ask(String address) {
        var _ =
                peerExchange
                        .of(address)
                        .thenAccept(found ->
                                BackgroundFailures.attempt(
                                        "membership-peer-finder", () -> probeUnknown(found)));
    }

    private void probeUnknown(Collection<String> addresses) {
        addresses.stream().filter(unknownPeers::mayBeAt).forEach(swim::probe);
    }

    @Override
    public void close() {
        thread.close();
    }
}
