package proglog.course.discovery;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import proglog.course.GossipNode;
import proglog.course.Story;

/// Stage 7e: the protocol runs on real sockets and real time.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public abstract class UdpChecks {

    private static final InetAddress HOST = InetAddress.ofLiteral("127.0.0.1");
    private static final Duration TO_JOIN = Duration.ofSeconds(10);
    private static final Duration TO_DROP = Duration.ofSeconds(30);

    private final Map<String, GossipNode> running = new TreeMap<>();
    private final Map<String, String> tags = new TreeMap<>();
    private final List<String> steps = new ArrayList<>();
    private final AtomicReference<@Nullable Throwable> uncaught = new AtomicReference<>();
    private final Thread.@Nullable UncaughtExceptionHandler usualHandler =
            Thread.getDefaultUncaughtExceptionHandler();

    /// The method that starts the reader's node.
    protected abstract GossipNode.Factory node();

    // An exception that ends the reader's thread explains more than the silence after it.
    @BeforeEach
    void watchThreads() {
        Thread.setDefaultUncaughtExceptionHandler((_, e) -> uncaught.compareAndSet(null, e));
    }

    @AfterEach
    void closeAll() {
        try {
            running.values().forEach(GossipNode::close);
        } finally {
            Thread.setDefaultUncaughtExceptionHandler(usualHandler);
        }
    }

    @Test
    @Order(1)
    void listensOnTheLoopbackAddress() throws IOException {
        InetSocketAddress address = start("a", "tag of a").address();

        if (!HOST.equals(address.getAddress()) || address.getPort() == 0) {
            throw story(
                    "The address of a is " + address + ".",
                    "Bind 127.0.0.1, and ask the socket which port it has got.");
        }
        awaitAgreement(TO_JOIN, "A node is a member itself.");
    }

    @Test
    @Order(2)
    void refusesAPortThatIsTaken() throws IOException {
        try (DatagramSocket other = new DatagramSocket(0, HOST)) {
            try {
                running.put("a", node().start("a", other.getLocalPort(), List.of(), "tag of a"));
            } catch (IOException expected) {
                return;
            }
            throw story(
                    "A node started on a port that another socket has.",
                    "Bind udpPort in start, before the thread begins, and let the exception out.");
        }
    }

    @Test
    @Order(3)
    void twoNodesFindEachOther() throws IOException {
        GossipNode a = start("a", "tag of a");
        awaitAgreement(TO_JOIN, "A node is a member itself.");
        Map<String, String> alone = a.members();
        start("b", "tag of b", a);

        awaitAgreement(
                TO_JOIN,
                "Does the thread tick while no packet comes, send what tick and receive return, and"
                        + " pass on only the bytes that have arrived?");
        if (alone.size() != 1) {
            throw story(
                    "A map that members() returned before b started has changed.",
                    "Other threads read that map. Return a copy.");
        }
    }

    @Test
    @Order(4)
    void receivesLargePackets() throws IOException {
        start("b", "b".repeat(3_000), start("a", "a".repeat(3_000)));

        awaitAgreement(
                TO_JOIN,
                "The tags have 3,000 characters. A socket cuts off what does not fit the buffer:"
                        + " give it Packet.MAX_BYTES.");
    }

    @Test
    @Order(5)
    void ignoresBytesThatAreNoMessage() throws IOException {
        GossipNode a = start("a", "tag of a");
        try (DatagramSocket stranger = new DatagramSocket(0, HOST)) {
            for (String text : List.of("", "hello?")) {
                byte[] bytes = text.getBytes(UTF_8);
                stranger.send(new DatagramPacket(bytes, bytes.length, a.address()));
                steps.add("another program sends \"" + text + "\" to a");
            }
        }
        start("b", "tag of b", a);

        awaitAgreement(TO_JOIN, "A packet that cannot be decoded must not end the thread.");
    }

    @Test
    @Order(6)
    void dropsAClosedNode() throws IOException {
        GossipNode a = start("a", "tag of a");
        start("b", "tag of b", a);
        GossipNode c = start("c", "tag of c", a);
        awaitAgreement(TO_JOIN, "Does the thread send every packet that tick and receive return?");
        InetSocketAddress address = c.address();

        c.close();
        c.close();
        running.remove("c");
        tags.remove("c");
        steps.add("c is closed");

        if (!await(TO_JOIN, () -> isFree(address))) {
            throw story("The port of c is still taken.", "Close the socket in close.");
        }
        awaitAgreement(TO_DROP, "Does the thread tick every 20 ms, and renew what members() has?");
    }

    private GossipNode start(String name, String tag, GossipNode... seeds) throws IOException {
        List<InetSocketAddress> places = List.of(seeds).stream().map(GossipNode::address).toList();
        GossipNode node = node().start(name, 0, places, tag);
        running.put(name, node);
        tags.put(name, tag);
        steps.add(name + " starts at " + node.address() + " with the seeds " + places);
        return node;
    }

    private void awaitAgreement(Duration patience, String advice) {
        if (await(patience, () -> running.values().stream().allMatch(this::isRight))) {
            return;
        }
        running.forEach((name, node) -> steps.add(name + " lists " + belief(node)));
        throw story(
                "After %s seconds, not every node lists exactly %s."
                        .formatted(patience.toSeconds(), tags.keySet()),
                advice);
    }

    private boolean isRight(GossipNode node) {
        return tags.equals(node.members());
    }

    private String belief(GossipNode node) {
        Map<String, String> members = new TreeMap<>(node.members());
        boolean hasWrongTags = members.keySet().equals(tags.keySet()) && !members.equals(tags);
        return members.keySet() + (hasWrongTags ? ", with wrong tags" : "");
    }

    private boolean await(Duration patience, BooleanSupplier condition) {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            boolean isOver = System.nanoTime() - start > patience.toNanos();
            if (isOver || Thread.currentThread().isInterrupted()) {
                return false;
            }
            LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
        }
        return true;
    }

    private static boolean isFree(InetSocketAddress address) {
        try (var _ = new DatagramSocket(address)) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private Story story(String broken, String advice) {
        Throwable cause = uncaught.get();
        if (cause != null) {
            steps.add("meanwhile, a thread has ended with " + cause);
        }
        Story story = new Story(broken, steps, advice);
        story.initCause(cause);
        return story;
    }
}
