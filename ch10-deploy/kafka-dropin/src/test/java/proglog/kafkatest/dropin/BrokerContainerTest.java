package proglog.kafkatest.dropin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;

import com.github.dockerjava.api.command.InspectContainerResponse;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.testcontainers.containers.Network;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.kafka.ConfluentKafkaContainer;
import org.testcontainers.kafka.KafkaContainer;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.MountableFile;
import proglog.kafkatest.TestBroker;
import proglog.kafkatest.TestRecord;

/// The drop-in is active in this JVM, as in an application's tests.
@Tag("seconds")
final class BrokerContainerTest {

    private static final String IMAGE = "apache/kafka:4.3.2";
    private static final String CONFLUENT = "confluentinc/cp-kafka:7.8.0";
    private static final String WAY_BACK = "-Dproglog.dropin=false";

    private static void assertServes(String servers, int partition) {
        TestBroker broker = TestBroker.at(servers);

        broker.send("orders", List.of(TestRecord.of("key", "pen").inPartition(partition)));

        assertThat(broker.records("orders")).map(TestRecord::value).containsExactly("pen");
    }

    @Test
    void aContainerHasItsVariablesAndEndsWithItsBroker() {
        String servers;
        try (var kafka = new KafkaContainer(IMAGE).withEnv("KAFKA_NUM_PARTITIONS", "3")) {
            kafka.start();
            servers = kafka.getBootstrapServers();

            assertServes(servers, 2);
            assertThat(servers).isEqualTo("localhost:" + kafka.getFirstMappedPort());
            assertThat(kafka.isRunning()).isTrue();
            assertThat(kafka.getDockerImageName()).isEqualTo(IMAGE);
        }
        assertThatIllegalArgumentException().isThrownBy(() -> TestBroker.at(servers));
    }

    @Test
    @SuppressWarnings("deprecation") // many tests still use that class
    void theOldClassRunsWithZooKeeperAndWithKraft() {
        var image = DockerImageName.parse(CONFLUENT);
        try (var old = new org.testcontainers.containers.KafkaContainer(image);
                var kraft = new org.testcontainers.containers.KafkaContainer(image).withKraft()) {
            old.start();
            kraft.start();

            assertServes(old.getBootstrapServers(), 0);
            assertServes(kraft.getBootstrapServers(), 0);
            assertThatThrownBy(() -> old.getMappedPort(2181)).hasMessageContaining(WAY_BACK);
        }
    }

    @Test
    void aSubclassIsToldOfTheStart() {
        try (var kafka =
                new ConfluentKafkaContainer(CONFLUENT) {
                    @Override
                    protected void containerIsStarted(InspectContainerResponse unused) {
                        TestBroker.at(getBootstrapServers()).createTopic("orders", 5);
                    }
                }) {
            kafka.start();

            assertServes(kafka.getBootstrapServers(), 4);
        }
    }

    @Test
    void aSubclassThatPreparesTheContainerFails() {
        try (var kafka =
                new KafkaContainer(IMAGE) {
                    @Override
                    protected void containerIsStarting(InspectContainerResponse unused) {}
                }) {
            assertThatThrownBy(kafka::start).hasMessageContaining(WAY_BACK);
        }
    }

    @Test
    void aFixedPortIsObeyed() {
        int port;
        try (TestBroker other = TestBroker.start()) {
            port = DropIn.port(other);
        }
        try (var kafka = new KafkaContainer(IMAGE)) {
            kafka.setPortBindings(List.of(port + ":9092"));

            kafka.start();

            assertThat(kafka.getBootstrapServers()).isEqualTo("localhost:" + port);
        }
    }

    static Stream<Named<Consumer<KafkaContainer>>> unserved() {
        return Stream.of(
                named("network", kafka -> kafka.withNetwork(Network.SHARED)),
                named("listener", kafka -> kafka.withListener("kafka:19092")),
                named("command", kafka -> kafka.withCommand("sleep 1")),
                named("content", kafka -> kafka.withCopyToContainer(Transferable.of("a"), "/a")),
                named(
                        "file",
                        kafka ->
                                kafka.withCopyFileToContainer(
                                        MountableFile.forHostPath("pom.xml"), "/a")),
                named("modifier", kafka -> kafka.withCreateContainerCmdModifier(any -> {})),
                named("port", kafka -> kafka.setPortBindings(List.of("9999:9999"))),
                named(
                        "SASL",
                        kafka ->
                                kafka.withEnv(
                                        "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP",
                                        "PLAINTEXT:SASL_PLAINTEXT,BROKER:PLAINTEXT")));
    }

    @ParameterizedTest
    @MethodSource("unserved")
    void whatNeedsDockerFailsAtTheStart(Consumer<KafkaContainer> change) {
        try (var kafka = new KafkaContainer(IMAGE)) {
            change.accept(kafka);

            assertThatThrownBy(kafka::start).hasMessageContaining(WAY_BACK);
            assertThat(kafka.isRunning()).isFalse();
        }
    }

    @Test
    void aCallOfDockerFails() {
        try (var kafka = new KafkaContainer(IMAGE)) {
            kafka.start();

            assertThatThrownBy(() -> kafka.execInContainer("ls")).hasMessageContaining(WAY_BACK);
            assertThatThrownBy(kafka::getLogs).hasMessageContaining(WAY_BACK);
            assertThatThrownBy(kafka::getContainerId).hasMessageContaining(WAY_BACK);
        }
    }
}
