package proglog.oracle;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Set;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.junit.jupiter.api.Test;

/// Compares the table by which `proglog dev` treats a broker's settings with Kafka's own list.
final class BrokerSettingsListTest {

    private final Set<String> kafkas = AbstractKafkaConfig.CONFIG_DEF.names();

    private static List<String> rows() throws IOException {
        try (InputStream table =
                BrokerSettingsListTest.class.getResourceAsStream(
                        "/proglog/cli/dev/broker-settings.txt")) {
            return new String(table.readAllBytes(), UTF_8)
                    .lines()
                    .takeWhile(line -> !line.startsWith("# Not in Kafka"))
                    .filter(line -> line.matches("\\w.*"))
                    .map(line -> line.split(" ", 2)[0])
                    .toList();
        }
    }

    private static boolean covers(String row, String name) {
        return row.endsWith("*") ? name.startsWith(row.replace("*", "")) : name.equals(row);
    }

    @Test
    void eachSettingOfKafkaHasARow() throws IOException {
        List<String> rows = rows();

        assertThat(kafkas)
                .filteredOn(name -> rows.stream().noneMatch(row -> covers(row, name)))
                .isEmpty();
    }

    @Test
    void eachRowIsASettingOfKafkaAndOccursOnce() throws IOException {
        assertThat(rows())
                .doesNotHaveDuplicates()
                .filteredOn(row -> kafkas.stream().noneMatch(name -> covers(row, name)))
                .isEmpty();
    }
}
