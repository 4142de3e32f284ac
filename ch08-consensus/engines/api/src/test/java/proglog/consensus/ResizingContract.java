package proglog.consensus;

import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What every engine does when the number of voters changes while one of them fails.
public interface ResizingContract extends TestCluster.Engines {

    /// The voters it has at most.
    default List<String> voters() {
        return List.of("a", "b", "c", "d", "e");
    }

    @Test
    @Tag("seconds")
    @Tag("long")
    default void hasALeaderAgainAfterAnyFailureWhileVotersChange(@TempDir Path folder) {
        long seed = Long.getLong("proglog.seed", System.nanoTime());
        Random random = new Random(seed);
        try {
            Resizing.run(
                    folder,
                    this,
                    voters(),
                    random,
                    () -> Resizing.Failure.numbered(random.nextInt(Resizing.Failure.COUNT)));
        } catch (AssertionError e) {
            throw new AssertionError("-Dproglog.seed=%s: %s".formatted(seed, e.getMessage()), e);
        }
    }
}
