package proglog.topics.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import proglog.OffsetRange;

final class OffsetRangesTest {

    @Test
    void behavesLikeASetOfBits() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            OffsetRanges ranges = new OffsetRanges();
            BitSet model = new BitSet();
            for (int step = 0; step < 30; step++) {
                int first = random.nextInt(100);
                int next = first + 1 + random.nextInt(5);
                ranges.add(new OffsetRange(first, next));
                model.set(first, next);
                int probe = random.nextInt(110);
                List<OffsetRange> later =
                        runs(model).stream().filter(run -> run.next() > probe).toList();
                assertThat(ranges.from(probe, 100)).as("seed %s", seed).isEqualTo(later);
                assertThat(ranges.at(probe).isPresent())
                        .as("seed %s", seed)
                        .isEqualTo(model.get(probe));
            }
            ranges.removeBelow(50);
            assertThat(new OffsetRanges(ranges.bounds()).from(0, 100))
                    .as("seed %s", seed)
                    .isEqualTo(runs(model).stream().filter(run -> run.next() > 50).toList());
        }
    }

    private static List<OffsetRange> runs(BitSet bits) {
        List<OffsetRange> runs = new ArrayList<>();
        for (int first = bits.nextSetBit(0);
                first >= 0;
                first = bits.nextSetBit(bits.nextClearBit(first))) {
            runs.add(new OffsetRange(first, bits.nextClearBit(first)));
        }
        return runs;
    }
}
