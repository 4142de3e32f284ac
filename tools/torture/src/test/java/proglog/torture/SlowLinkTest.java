package proglog.torture;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class SlowLinkTest {

    @Test
    void theManySmallFilesOfPartitionsTakeNoLongerThanOnePieceWithTheirBytes() {
        Duration longest = Duration.ofMillis(600);
        SlowLink link = new SlowLink(new Random(1), longest, new AtomicLong());

        Duration all =
                Stream.generate(() -> link.pause(SlowLink.PIECE_BYTES / 1024))
                        .limit(1024)
                        .reduce(Duration.ZERO, Duration::plus);

        assertThat(all).isBetween(longest.dividedBy(4), longest);
    }
}
