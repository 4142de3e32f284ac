package proglog.consensus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class PositionKeyTest {

    private static final List<String> NAMES =
            List.of("a", "a\0", "owner=", "x".repeat(255), "x".repeat(254) + "y", "€".repeat(85));
    private static final List<String> OWNERS =
            List.of("", "b", "\0owner=b", "CN=b,O=a\nb", "😀".repeat(200), "😀".repeat(201));

    @Test
    void eachNameOfEachOwnerIsStoredUnderAKeyOfItsOwnThatFits() {
        List<PositionKey> keys =
                NAMES.stream()
                        .flatMap(name -> OWNERS.stream().map(one -> new PositionKey(name, one)))
                        .toList();

        assertThat(keys).map(PositionKey::stored).doesNotHaveDuplicates();
        for (PositionKey key : keys) {
            byte[] stored = key.stored().getBytes(UTF_8);
            assertThat(stored.length).isLessThanOrEqualTo(Positions.MAX_NAME_BYTES);
            assertThat(PositionKey.parse(new String(stored, UTF_8))).isEqualTo(key);
        }
    }

    @Test
    void theStoredFormsNeverChange() {
        assertThat(new PositionKey("invoices", "").stored()).isEqualTo("invoices");
        assertThat(new PositionKey("invoices", "billing").stored())
                .isEqualTo("invoices\0owner=billing");
        assertThat(PositionKey.shortOwner("x".repeat(101)))
                .isEqualTo("x".repeat(77) + "~xnWi5gSwzRIpwDbjzgyHQi");
    }
}
