package mylog.membership;

import io.atomix.cluster.AtomixCluster;
import io.atomix.cluster.ClusterConfig;
import io.atomix.cluster.Member;
import io.atomix.cluster.discovery.BootstrapDiscoveryProvider;
import io.atomix.cluster.protocol.SwimMembershipProtocol;
import io.atomix.utils.net.Address;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import proglog.course.GossipNode;

/// Each life of a member has an id, and a member leaves by naming the life that has ended. So a
/// restart overwrites no flag.
public record AtomixGossip(AtomixCluster cluster, InetSocketAddress address) implements GossipNode {

    private static final String HOST = "127.0.0.1";

    public static AtomixGossip start(
            String name,
            int port,
            List<InetSocketAddress> seeds,
            String tag,
            Duration failureTimeout)
            throws IOException {
        InetSocketAddress address;
        try (var socket = new ServerSocket(port, 1, InetAddress.ofLiteral(HOST))) {
            address = new InetSocketAddress(HOST, socket.getLocalPort());
        }
        var addresses =
                seeds.stream()
                        .map(seed -> Address.from(seed.getHostString(), seed.getPort()))
                        .toArray(Address[]::new);
        var swim =
                SwimMembershipProtocol.builder()
                        .withProbeInterval(Duration.ofMillis(300))
                        .withFailureTimeout(failureTimeout)
                        .build();
        AtomixCluster cluster =
                AtomixCluster.builder(new ClusterConfig())
                        .withMemberId(name)
                        .withAddress(Address.from(HOST, address.getPort()))
                        .withMessagingInterface(HOST)
                        .withProperty("tag", tag)
                        .withProperty("life", UUID.randomUUID().toString())
                        .withMembershipProvider(
                                BootstrapDiscoveryProvider.builder().withNodes(addresses).build())
                        .withMembershipProtocol(swim)
                        .build();
        cluster.start().join();
        return new AtomixGossip(cluster, address);
    }

    @Override
    public Map<String, String> members() {
        Map<String, String> tags = new TreeMap<>();
        for (Member member : cluster.getMembershipService().getMembers()) {
            Properties said = member.properties();
            if (!said.getProperty("life", "").equals(said.getProperty("ended"))) {
                tags.put(member.id().id(), said.getProperty("tag"));
            }
        }
        return tags;
    }

    @Override
    public void close() {
        Properties own = cluster.getMembershipService().getLocalMember().properties();
        if (own.setProperty("ended", own.getProperty("life")) == null) {
            var later = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS);
            CompletableFuture.supplyAsync(cluster::stop, later).join().join();
        }
    }
}
