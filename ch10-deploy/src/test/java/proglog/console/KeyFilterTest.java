package proglog.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import proglog.Bytes;

final class KeyFilterTest {

    static List<Bytes> keys() {
        String most = "k".repeat(256);
        return Stream.concat(
                        Stream.of(
                                        "order-1",
                                        "order-191",
                                        "",
                                        " ",
                                        "a\nb",
                                        "ab",
                                        "ff",
                                        most,
                                        most + "a",
                                        most + "b")
                                .map(Bytes::utf8),
                        Stream.of(Bytes.copyOf((byte) 0xff), Bytes.copyOf((byte) 0xff, (byte) 0)))
                .toList();
    }

    private static KeyFilter filter(Map<String, String> parameters) {
        return KeyFilter.of(
                parameters.entrySet().stream()
                        .collect(
                                Collectors.toMap(
                                        Map.Entry::getKey, one -> List.of(one.getValue()))));
    }

    @ParameterizedTest
    @MethodSource("keys")
    void theSearchForAKeyFindsNoOtherAndFitsIntoAFieldAndAUrl(Bytes key) {
        Map<String, String> parameters = KeyFilter.parametersFor(key);

        KeyFilter filter = filter(parameters);

        assertThat(keys()).filteredOn(one -> filter.matches(Optional.of(one))).containsExactly(key);
        assertThat(filter.matches(Optional.empty())).as("a null key").isFalse();
        assertThat(filter.isEmpty()).isFalse();
        assertThat(parameters.get("key")).doesNotContain("\n").hasSizeLessThanOrEqualTo(512);
    }

    @Test
    void aKeyThatIsTextStaysReadable() {
        assertThat(KeyFilter.parametersFor(Bytes.utf8("grüße")))
                .isEqualTo(Map.of("match", "text", "key", "grüße"));
    }

    @ParameterizedTest
    @CsvSource({
        "hex, f, pairs of hexadecimal",
        "sha256, ff, 64 hexadecimal",
        "like, a, match must be"
    })
    void explainsAMistake(String match, String key, String reason) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> filter(Map.of("match", match, "key", key)))
                .withMessageContaining(reason);
    }
}
