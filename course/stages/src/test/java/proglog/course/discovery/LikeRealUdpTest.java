package proglog.course.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import proglog.course.GossipNode;
import proglog.course.GossipProtocol;
import proglog.course.UdpGossip;

/// A protocol meets the same in the simulated network as on UDP sockets.
final class LikeRealUdpTest {

    /// The nodes `b` and `c` send to their seed `a`, which sends each packet back.
    interface Contract {

        /// Runs the nodes until `isDone`, or until that has taken too long.
        void run(Node a, Node b, Node c, BooleanSupplier isDone) throws IOException;

        private List<Node> exchange(int size) throws IOException {
            List<Node> nodes = List.of(new Node(size), new Node(size), new Node(size));
            BooleanSupplier isDone =
                    () -> nodes.stream().allMatch(node -> node.packets.size() >= 2);
            run(nodes.get(0), nodes.get(1), nodes.get(2), isDone);
            assertThat(isDone.getAsBoolean()).isTrue();
            return nodes;
        }

        @Test
        default void aPacketArrivesWholeInAnArrayOfItsOwn() throws IOException {
            for (int size : List.of(0, 1, 8_000)) {
                Node b = exchange(size).get(1);

                assertThat(b.packets.getFirst()).isEqualTo(b.payload).isNotSameAs(b.payload);
            }
        }

        @Test
        default void aSendersAddressIsANewObjectEachTime() throws IOException {
            Node b = exchange(1).get(1);

            assertThat(b.senders.getFirst())
                    .isEqualTo(b.seeds.getFirst())
                    .isNotSameAs(b.seeds.getFirst())
                    .isNotSameAs(b.senders.get(1));
        }

        @Test
        default void twoNodesMayShareAHost() throws IOException {
            Node a = exchange(1).getFirst();

            assertThat(a.senders.stream().distinct()).hasSize(2);
            assertThat(a.senders.stream().map(InetSocketAddress::getAddress).distinct()).hasSize(1);
        }
    }

    @Nested
    final class Simulated implements Contract {

        @Override
        public void run(Node a, Node b, Node c, BooleanSupplier isDone) {
            var nodes = List.of(a, b, c).iterator();
            Scenario run = new Scenario((_, _, seeds, _, _) -> nodes.next().with(seeds), 1);
            run.start("a", "");
            run.start("b", "", "a");
            run.start("c", "", "a");
            run.run(10);
        }
    }

    @Nested
    final class Real implements Contract {

        @Override
        public void run(Node a, Node b, Node c, BooleanSupplier isDone) throws IOException {
            var any = new InetSocketAddress(SocketChecks.HOST, 0);
            try (GossipNode seed = UdpGossip.start(any, a);
                    GossipNode _ = UdpGossip.start(any, b.with(List.of(seed.address())));
                    GossipNode _ = UdpGossip.start(any, c.with(List.of(seed.address())))) {
                SocketChecks.await(Duration.ofMinutes(1), isDone);
            }
        }
    }

    static final class Node implements GossipProtocol {

        private final byte[] payload;
        private final List<InetSocketAddress> seeds = new ArrayList<>();
        private final List<InetSocketAddress> senders = new CopyOnWriteArrayList<>();
        private final List<byte[]> packets = new CopyOnWriteArrayList<>();

        Node(int size) {
            payload = new byte[size];
            new Random(size).nextBytes(payload);
        }

        Node with(List<InetSocketAddress> known) {
            seeds.addAll(known);
            return this;
        }

        @Override
        public List<Packet> tick() {
            return seeds.stream().map(to -> new Packet(to, payload)).toList();
        }

        @Override
        public List<Packet> receive(InetSocketAddress from, byte[] bytes) {
            senders.add(from);
            packets.add(bytes);
            return seeds.isEmpty() ? List.of(new Packet(from, bytes)) : List.of();
        }

        @Override
        public Map<String, String> members() {
            return Map.of();
        }

        @Override
        public Set<String> suspects() {
            return Set.of();
        }
    }
}
