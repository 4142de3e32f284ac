package proglog.discovery;

import io.atomix.cluster.BootstrapService;
import io.atomix.cluster.ClusterMembershipEvent;
import io.atomix.cluster.Node;
import io.atomix.cluster.discovery.BootstrapDiscoveryConfig;
import io.atomix.cluster.discovery.NodeDiscoveryConfig;
import io.atomix.cluster.discovery.NodeDiscoveryEvent;
import io.atomix.cluster.discovery.NodeDiscoveryEventListener;
import io.atomix.cluster.discovery.NodeDiscoveryProvider;
import io.atomix.cluster.impl.DefaultClusterMembershipService;
import io.atomix.cluster.impl.DefaultNodeDiscoveryService;
import io.atomix.cluster.protocol.GroupMembershipProtocol;
import io.atomix.cluster.protocol.SwimMembershipProtocol;
import io.atomix.cluster.protocol.SwimMembershipProtocolConfig;
import io.atomix.utils.Version;
import io.atomix.utils.event.AbstractListenerManager;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.HostPort;

/// Atomix's implementation of SWIM, over [Transport]. Thread-safe.
final class Swim {

    private static final Logger logger = LoggerFactory.getLogger(Swim.class);

    private final io.atomix.cluster.Member self;
    private final DefaultClusterMembershipService service;
    private final SwimMessages messages;
    private final AddressSource addresses;
    private final CompletableFuture<Void> leavingIsTold = new CompletableFuture<>();

    private Swim(
            io.atomix.cluster.Member self,
            DefaultClusterMembershipService service,
            SwimMessages messages,
            AddressSource addresses) {
        this.self = self;
        this.service = service;
        this.messages = messages;
        this.addresses = addresses;
    }

    /// Starts the protocol, which keeps `view` up to date.
    static Swim start(
            Member self,
            StartId startId,
            Periods periods,
            SwimMessages messages,
            ObservableView view) {
        var member =
                io.atomix.cluster.Member.builder(self.name())
                        .withAddress(messages.address())
                        .build();
        member.properties().putAll(self.tags());
        AddressSource addresses = new AddressSource();
        GroupMembershipProtocol protocol = SwimMembershipProtocol.TYPE.newProtocol(config(periods));
        var discovery = new DefaultNodeDiscoveryService(messages, member, addresses);
        var service =
                new DefaultClusterMembershipService(
                        member, version(startId), discovery, messages, protocol);
        Swim swim = new Swim(member, service, messages, addresses);
        service.addListener(event -> swim.onEvent(event, view));
        service.start().join();
        return swim;
    }

    // Atomix treats a member with a new version as a new member. With the same version, a restarted
    // member would keep its old address.
    private static Version version(StartId startId) {
        return Version.from(startId.third(), startId.first(), startId.second(), null);
    }

    private static StartId startId(Version version) {
        return new StartId(version.minor(), version.patch(), version.major());
    }

    private static SwimMembershipProtocolConfig config(Periods periods) {
        return new SwimMembershipProtocolConfig()
                .setProbeInterval(periods.probe())
                .setProbeTimeout(periods.probeTimeout())
                .setFailureTimeout(periods.suspicion())
                .setGossipInterval(periods.gossip())
                .setBroadcastUpdates(true)
                .setBroadcastDisputes(true)
                .setNotifySuspect(true);
    }

    private void onEvent(ClusterMembershipEvent event, ObservableView view) {
        if (!event.subject().id().equals(self.id())) {
            update(view);
        } else if (event.type() == ClusterMembershipEvent.Type.METADATA_CHANGED) {
            leavingIsTold.complete(null);
        }
    }

    private void update(ObservableView view) {
        MembershipView before = view.update(known -> known.next(seen()));
        for (MembershipEvent event : view.current().since(before)) {
            String change =
                    switch (event) {
                        case MembershipEvent.Joined _ -> "joined";
                        case MembershipEvent.Left _ -> "left";
                        case MembershipEvent.Failed _ -> "failed";
                    };
            logger.info("{} at {} {}", event.member().name(), event.member().address(), change);
        }
    }

    // All other members that have not failed. A suspected member counts as alive.
    private List<MemberState> seen() {
        return service.getMembers().stream()
                .filter(member -> !member.id().equals(self.id()))
                .map(Swim::state)
                .toList();
    }

    private static MemberState state(io.atomix.cluster.Member member) {
        MemberStatus status =
                Tags.isLeaving(member.properties()) ? MemberStatus.LEFT : MemberStatus.ALIVE;
        return new MemberState(
                new Member(
                        member.id().id(),
                        SwimMessages.text(member.address()),
                        Tags.of(member.properties())),
                startId(member.version()).toString(),
                status);
    }

    /// Sends a probe to `address`, so that a member there and this one learn of each other.
    void probe(String address) {
        addresses.add(address);
    }

    /// Tells the members at `addresses` that this member is leaving. Takes at most twice `timeout`.
    void leave(Collection<String> addresses, Duration timeout) throws InterruptedException {
        self.properties().setProperty(Tags.LEFT, "true");
        await(leavingIsTold, timeout);
        addresses.forEach(this::probe);
        await(messages.allAnswered(), timeout);
    }

    private static void await(CompletableFuture<Void> done, Duration timeout)
            throws InterruptedException {
        try {
            done.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException _) {
            // Members that were not told will see this one fail.
        }
    }

    void stop() {
        service.stop().join();
    }

    /// Gives Atomix addresses to probe, one by one. Atomix would probe a list of addresses in turn
    /// with the members, and so notice failed members later.
    private static final class AddressSource
            extends AbstractListenerManager<NodeDiscoveryEvent, NodeDiscoveryEventListener>
            implements NodeDiscoveryProvider {

        void add(String address) {
            Node node =
                    Node.builder()
                            .withId("?" + address)
                            .withAddress(SwimMessages.address(HostPort.parse(address)))
                            .build();
            post(new NodeDiscoveryEvent(NodeDiscoveryEvent.Type.JOIN, node));
        }

        @Override
        public Set<Node> getNodes() {
            return Set.of();
        }

        @Override
        public NodeDiscoveryConfig config() {
            return new BootstrapDiscoveryConfig();
        }

        @Override
        public CompletableFuture<Void> join(BootstrapService bootstrap, Node self) {
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public CompletableFuture<Void> leave(Node self) {
            return CompletableFuture.completedFuture(null);
        }
    }
}
