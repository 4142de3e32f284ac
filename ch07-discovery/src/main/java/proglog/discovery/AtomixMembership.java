package proglog.discovery;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.HostPort;
import proglog.security.MutualTls;

/// [Membership] by gossip: Atomix's SWIM protocol over mutual TLS. Thread-safe.
///
/// A member has failed when neither this node nor two others got a response from it, and the member
/// did not refute the suspicion in time. A failed member rejoins as soon as it responds. Each seed
/// address is retried until a member responds there. If two nodes have the same name, the second
/// node is rejected until the first has left or failed.
public final class AtomixMembership implements Membership {

    private static final Logger logger = LoggerFactory.getLogger(AtomixMembership.class);
    private static final Duration LEAVE_TIME = Duration.ofSeconds(1);

    private final Member self;
    private final ObservableView view;
    private final Transport transport;
    private final PeerExchange peerExchange;
    private final Swim swim;
    private final PeerFinder finder;
    private final SilentSeeds silentSeeds;
    private final List<ListenerThread> listeners = new CopyOnWriteArrayList<>();
    private final AtomicBoolean closed = new AtomicBoolean();

    private AtomixMembership(
            Member self,
            ObservableView view,
            Transport transport,
            PeerExchange peerExchange,
            Swim swim,
            PeerFinder finder,
            SilentSeeds silentSeeds) {
        this.self = self;
        this.view = view;
        this.transport = transport;
        this.peerExchange = peerExchange;
        this.swim = swim;
        this.finder = finder;
        this.silentSeeds = silentSeeds;
    }

    /// Joins the cluster in `config`, with the node's certificate in `tls`, which the caller
    /// closes. Returns at once; a thread looks for the other members.
    ///
    /// @throws IOException when the node cannot listen on its address
    public static AtomixMembership join(MembershipConfig config, MutualTls tls) throws IOException {
        return join(config, tls, Resolver.system());
    }

    /// Joins the cluster with a custom resolver for host names.
    public static AtomixMembership join(MembershipConfig config, MutualTls tls, Resolver resolver)
            throws IOException {
        return join(config, tls, resolver, Optional.empty());
    }

    /// Joins the one that `choice` names among the clusters with the id in `config`.
    public static AtomixMembership joinChosen(
            MembershipConfig config, MutualTls tls, ClusterChoice choice) throws IOException {
        return join(config, tls, Resolver.system(), Optional.of(choice));
    }

    private static AtomixMembership join(
            MembershipConfig config,
            MutualTls tls,
            Resolver resolver,
            Optional<ClusterChoice> choice)
            throws IOException {
        ServerSocketChannel listener = Transport.listen(HostPort.parse(config.bindAddress()));
        HostPort address = advertisedAddress(config, listener);
        Member self = new Member(config.nodeName(), address.toString(), config.tags());
        RandomGenerator random = new SecureRandom();
        StartId startId = StartId.random(random);
        Hello hello =
                new Hello(config.clusterId(), self.name(), self.address(), startId.toString());
        ObservableView view = new ObservableView();
        Greetings greetings = new Greetings(new HandshakeCheck(hello, view::current), choice);
        Transport transport = Transport.start(listener, tls, greetings);
        SwimMessages messages = new SwimMessages(address, transport);
        Periods periods = config.periods();
        PeerExchange peerExchange = PeerExchange.start(transport, view::current);
        Swim swim = Swim.start(self, startId, periods, messages, view);
        UnknownPeers unknown = new UnknownPeers(hello, view::current, transport.connections()::met);
        PeerFinder finder =
                PeerFinder.start(
                        new SeedAddresses(config.join(), resolver),
                        unknown,
                        peerExchange,
                        swim,
                        periods.seek(),
                        random);
        logger.info("{} gossips on {}", self.name(), self.address());
        SilentSeeds silent = new SilentSeeds(config.join(), resolver, unknown);
        return new AtomixMembership(self, view, transport, peerExchange, swim, finder, silent);
    }

    private static HostPort advertisedAddress(MembershipConfig config, ServerSocketChannel listener)
            throws IOException {
        int port = ((InetSocketAddress) listener.getLocalAddress()).getPort();
        String host = HostPort.parse(config.bindAddress()).host();
        HostPort address =
                config.advertisedAddress()
                        .map(text -> HostPort.find(text).orElseGet(() -> new HostPort(text, port)))
                        .orElse(new HostPort(host, port));
        if (InetAddress.getByName(address.host()).isAnyLocalAddress()) {
            listener.close();
            throw new IllegalArgumentException(
                    "other nodes cannot reach %s: advertise another address"
                            .formatted(address.host()));
        }
        return address;
    }

    @Override
    public Member self() {
        return self;
    }

    @Override
    public List<Member> members() {
        List<Member> all = new ArrayList<>(view.current().alive());
        all.add(self);
        all.sort(Comparator.comparing(Member::name));
        return List.copyOf(all);
    }

    /// The seed addresses at which neither a member nor this node responds, and the DNS names
    /// without an address. It looks the names up, and so may block.
    public List<String> silentSeeds() {
        return silentSeeds.find();
    }

    @Override
    public Registration listen(Consumer<MembershipEvent> listener) {
        if (closed.get()) {
            throw new IllegalStateException("the membership is closed");
        }
        ListenerThread thread = ListenerThread.start(view, listener);
        listeners.add(thread);
        return thread;
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            leave();
            stop();
        }
    }

    /// Stops without leaving, for a node that will restart. The other members see the node fail, as
    /// if its process were killed, and later rejoin. Closing afterwards does nothing.
    public void stopWithoutLeaving() {
        if (closed.compareAndSet(false, true)) {
            stop();
        }
    }

    private void leave() {
        listeners.forEach(ListenerThread::close);
        Set<String> others = new LinkedHashSet<>(transport.connections().met());
        view.current().alive().forEach(member -> others.add(member.address()));
        try {
            others.addAll(peerExchange.ofAll(others)); // this opens the connections, too
            swim.leave(others, LEAVE_TIME);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt(); // the others will see this node fail
        }
    }

    private void stop() {
        listeners.forEach(ListenerThread::close);
        finder.close();
        swim.stop();
        transport.close();
        logger.info("{} stopped", self.name());
    }
}
