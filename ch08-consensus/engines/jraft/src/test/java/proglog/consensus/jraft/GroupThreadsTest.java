package proglog.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import proglog.Background;

final class GroupThreadsTest {

    @Test
    void sendersThatAreStuckHoldUpNoOtherFollower() {
        GroupThreads threads = new GroupThreads(1);
        CompletableFuture<Void> lock = new CompletableFuture<>();
        try {
            Future<?> first = threads.send(lock::join);
            Future<?> second = threads.send(lock::join);

            Background.until(threads.send(() -> {})::isDone);

            assertThat(first).isNotDone();
            assertThat(second).isNotDone();
        } finally {
            lock.complete(null);
        }
    }
}
