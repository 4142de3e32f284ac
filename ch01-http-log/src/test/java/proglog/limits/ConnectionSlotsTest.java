package proglog.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ConnectionSlotsTest {

    private final List<String> logged = new ArrayList<>();
    private final List<Integer> closed = new ArrayList<>();

    private ConnectionSlots slots(Duration idle) {
        return new ConnectionSlots(100, 40, idle, new LogThrottle(logged::add));
    }

    private Optional<ConnectionSlots.Slot> connect(ConnectionSlots slots, int port) {
        return slots.admit(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                () -> closed.add(port));
    }

    @Test
    void newConnectionsReplaceThoseOfThePrincipalWithTheMostAndFloodNoLog() {
        ConnectionSlots slots = slots(Duration.ZERO);
        for (int port = 1; port <= 100; port++) {
            connect(slots, port).orElseThrow().use(port <= 18 ? "shop" : "stranger");
        }

        assertThat(closed).hasSize(60).allMatch(port -> port > 18);
        assertThat(slots.taken()).isEqualTo(40);
        assertThat(slots.usage()).as("of one address").isEqualTo(1);
        assertThat(logged).hasSize(3).allMatch(line -> line.contains("of stranger at "));
    }

    @Test
    void rejectsANewConnectionWhileAllAreInUse() {
        ConnectionSlots slots = slots(Duration.ofHours(1));
        for (int port = 1; port <= 40; port++) {
            connect(slots, port).orElseThrow().use("shop");
        }

        assertThat(connect(slots, 41)).isEmpty();
        assertThat(closed).isEmpty();
        assertThat(logged).singleElement().asString().contains("rejecting", "40 from one address");
    }
}
