package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What can be read as which type.
final class SettingTypeTest {

    @ParameterizedTest
    @CsvSource({
        "TEXT, ''",
        "PATH, a b",
        "PORT, 1",
        "PORT, 65535",
        "ANY_PORT, 0",
        "ANY_PORT, 65535",
        "BYTES, 0",
        "BYTES, 64KiB",
        "BYTES, 8388607TiB",
        "TIME, 250ms",
        "TIME, 7d",
        "SWITCH, true",
        "SWITCH, false",
        "LIST, ''",
        "LIST, 'a,b'",
        "RATIO, 0",
        "RATIO, 0.5",
        "RATIO, 1",
        "ENGINE, jraft",
        "ENGINE, atomix",
        "ENGINE, course",
        "PLACE, ''",
        "PLACE, host:1",
        "PLACE, [::1]:8400",
        "URL, ''",
        "URL, http://host:4318/x",
        "URL, https://host",
        "URL, http://otel_collector:4318",
        "URL, http://otlp.4711-shop:4318",
        "PLACE, node_1.4711-shop:8400"
    })
    void accepts(SettingType type, String text) {
        assertThat(type.accepts(text)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "PORT, 0",
        "PORT, 65536",
        "PORT, x",
        "COUNT, 0",
        "LIMIT, 10001",
        "CAPACITY, -1",
        "CAPACITY, 1000000000",
        "ZONE, a b",
        "ANY_PORT, -1",
        "ANY_PORT, 65536",
        "BYTES, -1",
        "BYTES, 64K",
        "BYTES, 1.5",
        "BYTES, '1,5GiB'",
        "BYTES, 9223372036854775808",
        "BYTES, 8388608TiB",
        "TIME, 7",
        "TIME, 1M",
        "TIME, -1s",
        "RATIO, 1d",
        "SWITCH, yes",
        "RATIO, -0.1",
        "RATIO, 1.1",
        "RATIO, NaN",
        "ENGINE, raft",
        "PLACE, host",
        "PLACE, a b:1",
        "PLACE, a:0",
        "PLACE, a/b:1",
        "PLACE, ::1:8400",
        "URL, ftp://host",
        "URL, host:4318",
        "URL, http:///x"
    })
    void refuses(SettingType type, String text) {
        assertThat(type.accepts(text)).isFalse();
    }

    @Test
    void hasAPlaceholderForHelp() {
        assertThat(SettingType.PORT.label()).isEqualTo("<port>");
        assertThat(SettingType.SWITCH.label()).isEqualTo("true|false");
    }

    @ParameterizedTest
    @CsvSource({
        "512 B, 512",
        "'1,048,576', 1048576",
        "1.5 GiB, 1610612736",
        "64mib, 67108864",
        "64Mi, 67108864",
        "10GB, 10000000000",
        "0.000001KiB, 1"
    })
    void readsSizesAsPeopleWriteThem(String text, long bytes) {
        assertThat(SettingType.bytes(text)).isEqualTo(bytes);
    }

    @Test
    void readsTimesAndSharesAsPeopleWriteThem() {
        assertThat(SettingType.time("1h30m")).hasMinutes(90);
        assertThat(SettingType.time("0")).isZero();
        assertThat(SettingType.ratio("10%")).isEqualTo(0.1);
    }

    @Test
    void aListHasNoEmptyItems() {
        assertThat(SettingType.list(" a, ,b,")).containsExactly("a", "b");
    }
}
