package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.Bytes;

/// A key has the hash and the partition that it has in Kafka's clients.
final class Murmur2Test {
    // The hashes are those of Kafka's UtilsTest.testMurmur2.
    @ParameterizedTest
    @CsvSource({
        "21, -973932308, 340",
        "abc, 479470107, 107",
        "foobar, -790332482, 166",
        "a-little-bit-long-string, -985981536, 112",
        "a-little-bit-longer-string, -1486304829, 819",
        "lkjh234lh9fiuh90y23oiuhsafujhadof229phr9h19h89h8, -58897971, 677"
    })
    void agreesWithKafka(String key, int hash, int partition) {
        assertThat(Murmur2.hash(Bytes.utf8(key))).isEqualTo(hash);
        assertThat(Topic.partitionOf(Bytes.utf8(key), 1_000)).isEqualTo(partition);
    }
}
