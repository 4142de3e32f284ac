package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.Bytes;

class PackedValuesTest {

    @ParameterizedTest
    @ValueSource(ints = {1, 100, 515, 5_000})
    void keepsValuesOfAllLengthsInOrder(int longest) {
        Random random = new Random(longest);
        PackedValues packed = new PackedValues();
        List<Bytes> added = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            byte[] value = new byte[random.nextInt(longest)];
            random.nextBytes(value);
            added.add(Bytes.wrap(value));
            packed.add(added.getLast());
        }

        assertThat(packed.toList()).isEqualTo(added).hasSize(packed.size());
    }
}
