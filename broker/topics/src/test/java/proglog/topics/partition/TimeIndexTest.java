package proglog.topics.partition;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import proglog.OffsetRange;

final class TimeIndexTest {

    private static final int BATCHES = 20_000;

    private final AtomicLong firstIndex = new AtomicLong();
    private final TimeIndex index = new TimeIndex(firstIndex::get);

    private void add(long batch, long latest) {
        index.add(batch, new OffsetRange(batch, batch + 1), 1 << 20, latest);
    }

    @Test
    void narrowsALongLogDownToAThousandth() {
        for (int batch = 0; batch < BATCHES; batch++) {
            add(batch, batch == 777 ? Long.MAX_VALUE : batch);
        }
        List<OffsetRange> spans = index.from(12_345);

        assertThat(spans.get(0).contains(777)).isTrue();
        assertThat(spans.get(1).contains(12_345)).isTrue();
        assertThat(spans).allMatch(span -> span.next() - span.first() <= BATCHES / 1000);
    }

    @Test
    void spendsNothingOnWhatRetentionHasDeleted() throws IOException {
        for (int batch = 0; batch < BATCHES; batch++) {
            firstIndex.set(batch - 100L);
            add(batch, batch);
        }
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        index.writeTo(new DataOutputStream(snapshot));
        TimeIndex restored = new TimeIndex(firstIndex::get);
        restored.readFrom(new DataInputStream(new ByteArrayInputStream(snapshot.toByteArray())));

        assertThat(restored.from(BATCHES - 50).getFirst())
                .isEqualTo(new OffsetRange(BATCHES - 50, BATCHES - 49));
    }

    @Test
    void staysSmallAndKnowsTheGreatestAndTheRecentTimestamps() {
        for (int batch = 0; batch < BATCHES; batch++) {
            add(batch, 2L * batch);
        }

        assertThat(index.bounds())
                .hasSizeBetween(500, 2048)
                .allSatisfy((span, latest) -> assertThat(latest).isEqualTo(2 * (span.next() - 1)));
        assertThat(index.recent().of(BATCHES - 1)).hasValue(2L * (BATCHES - 1));
    }
}
