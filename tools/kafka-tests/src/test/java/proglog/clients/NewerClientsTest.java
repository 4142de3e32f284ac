package proglog.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.clients.LocalCluster.PROGLOG;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Clients that know only recent releases of Kafka, against `proglog dev`. They are skipped as
/// those of [OtherClientsTest] are.
@Tag("external")
@Tag("seconds")
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class NewerClientsTest {

    private LocalCluster programs;
    private Program dev;
    private String address;

    @BeforeAll
    void startDev(@TempDir Path directory) throws Exception {
        programs = new LocalCluster(directory);
        dev = programs.start("", List.of(PROGLOG, "dev", "--port=0"));
        dev.await(() -> dev.printed().contains("node is ready"));
        address = dev.printed().replaceFirst("(?s).*?Kafka +(\\S+).*", "$1");
    }

    @AfterAll
    void stopDev() throws InterruptedException {
        dev.stop();
    }

    private String run(String program) throws Exception {
        return programs.start("", List.of("node", "src/test/programs/" + program, address))
                .result();
    }

    @Test
    void aClientWithoutTheOlderVersionsOfRequestsJoinsAGroup() throws Exception {
        programs.installFromNpm("@platformatic/kafka", "1.35.0");

        assertThat(run("newest-versions.cjs")).isEqualTo("pen\ncommitted 1\n");
    }

    @Test
    void theFirstSendToATopicThatIsCreatedOnFirstUseSucceeds() throws Exception {
        programs.installFromNpm("kafka-ts", "1.5.0");

        assertThat(run("first-send.cjs")).endsWith("sent\n");
    }
}
