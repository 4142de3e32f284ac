package proglog.kafkatest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.common.errors.NetworkException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The life of a broker, beside others in the same host.
@Tag("seconds")
final class TestBrokerTest {

    @Test
    void keepsItsSettingsItsDataAndItsAddressOverAKill() throws Exception {
        try (TestBroker broker = TestBroker.start(Map.of("num.partitions", "3"))) {
            Clients clients = new Clients(broker);
            String address = broker.bootstrapServers();
            clients.send("orders", "pen", Map.of());

            Fault fault = broker.on("Fetch").disconnect();

            broker.kill();
            assertThatIllegalStateException()
                    .isThrownBy(broker::removeFaults)
                    .withMessageContaining("restart()");
            broker.restart();

            fault.remove();
            assertThatIllegalStateException()
                    .isThrownBy(fault::hits)
                    .withMessageContaining("before kill()");
            assertThat(broker.bootstrapServers()).isEqualTo(address);
            assertThat(clients.values("orders")).containsExactly("pen");
            try (var producer = clients.producer(Map.of())) {
                assertThat(producer.partitionsFor("later")).hasSize(3);
            }
        }
    }

    @Test
    void aFailedStartShowsWhatTheNodeHasSaid() {
        assertThatIllegalStateException()
                .isThrownBy(() -> TestBroker.start(Map.of("num.partitions", "many")))
                .withMessageContainingAll("has not started", "num.partitions is 'many'");
    }

    @Test
    void aKillEndsConnectionsAndTouchesNoOtherBroker() throws Exception {
        try (TestBroker killed = TestBroker.start();
                TestBroker other = TestBroker.start();
                Socket lost = connect(killed);
                var producer =
                        new Clients(other)
                                .producer(Map.of("retries", 0, "enable.idempotence", false))) {
            producer.send(Clients.record("orders", "pen")).get();
            Fault rule = other.on("Fetch").disconnect();

            killed.kill();

            assertThat(catchThrowable(() -> new DataInputStream(lost.getInputStream()).readByte()))
                    .isInstanceOfAny(EOFException.class, SocketException.class);
            assertThatThrownBy(() -> connect(killed).close()).isInstanceOf(ConnectException.class);
            assertThat(producer.send(Clients.record("orders", "ink")).get().offset()).isOne();
            assertThat(rule.hits()).isZero();
        }
    }

    private static Socket connect(TestBroker broker) throws IOException {
        URI address = URI.create("//" + broker.bootstrapServers());
        return new Socket(address.getHost(), address.getPort());
    }

    @Test
    void aKillSendsNoResponseThatAClientWaitsFor() throws Exception {
        try (TestBroker broker = TestBroker.start();
                var producer =
                        new Clients(broker)
                                .producer(Map.of("retries", 0, "enable.idempotence", false))) {
            Fault held = broker.on("Produce").delay(Duration.ofMinutes(1));
            var sent = producer.send(Clients.record("orders", "pen"));
            Clients.await(() -> held.hits() == 1);

            broker.kill();

            assertThatThrownBy(sent::get).hasCauseInstanceOf(NetworkException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "listeners=EXTERNAL://localhost:0,CONTROLLER://localhost:0",
                "KAFKA_LISTENERS=A://:0,B://:0",
                "advertised.listeners=PLAINTEXT://localhost:0",
                "default.replication.factor=3",
                "transaction.state.log.min.isr=2",
                "min.insync.replicas=2"
            })
    void servesAlsoAfterARestartWith(String setting) throws Exception {
        String[] words = setting.split("=", 2);
        try (TestBroker broker = TestBroker.start(Map.of(words[0], words[1]))) {
            String address = broker.bootstrapServers();

            broker.restart();

            new Clients(broker).send("orders", "pen", Map.of());
            assertThat(broker.bootstrapServers()).isEqualTo(address).doesNotEndWith(":0");
            assertThat(TestBroker.at("PLAINTEXT://" + address)).isSameAs(broker);
        }
    }

    @Test
    void tellsClientsTheAdvertisedListener() {
        try (TestBroker broker =
                TestBroker.start(Map.of("advertised.listeners", "PLAINTEXT://127.0.0.1:0"))) {
            assertThat(broker.bootstrapServers()).matches("127.0.0.1:[1-9]\\d+");
        }
    }

    @Test
    void rejectsALogDirectoryThatItWouldNotKeep() {
        assertThatIllegalStateException()
                .isThrownBy(() -> TestBroker.start(Map.of("log.dir", "logs")))
                .withMessageContaining("a test broker deletes its data");
    }

    @Test
    void rejectsAPortThatIsTaken() {
        try (TestBroker first = TestBroker.start()) {
            var same = Map.of("listeners", "PLAINTEXT://" + first.bootstrapServers());

            assertThatIllegalStateException()
                    .isThrownBy(() -> TestBroker.start(same))
                    .withMessageContainingAll("cannot listen on", "with listeners");
        }
    }

    @Test
    void anInterruptIsReportedAsOneAndStopsNoClosing() {
        TestBroker broker = TestBroker.start();
        Thread.currentThread().interrupt();
        try {
            assertThatIllegalStateException()
                    .isThrownBy(broker::restart)
                    .withMessageContaining("interrupted");
            assertThatIllegalStateException()
                    .isThrownBy(TestBroker::start)
                    .withMessageContaining("interrupted");
            broker.close();
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
        assertThatThrownBy(() -> connect(broker).close()).isInstanceOf(ConnectException.class);
    }
}
