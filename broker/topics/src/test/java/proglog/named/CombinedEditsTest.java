package proglog.named;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.named.v1.CatalogueState;
import proglog.named.v1.LogState;

final class CombinedEditsTest {

    private static final LogState PARTITION =
            LogState.newBuilder().setName("orders").setId(1).build();
    private static final CatalogueState ALL =
            CatalogueState.newBuilder().putLogs("orders", PARTITION).build();

    private final CombinedEdits edits = new CombinedEdits();
    private final List<Long> committed = new CopyOnWriteArrayList<>();

    private void edit(LogState partition) {
        edits.make(
                partition,
                now -> now.toBuilder().setRetainBytes(now.getRetainBytes() + 1).build(),
                wanted ->
                        committed.add(wanted.apply(ALL).getLogsOrThrow("orders").getRetainBytes()));
    }

    @Test
    void editsThatArriveDuringACommitShareTheNextOne() throws InterruptedException {
        List<Thread> threads =
                Stream.generate(() -> new Thread(() -> edit(PARTITION))).limit(3).toList();

        edits.make(
                PARTITION,
                same -> same,
                _ -> {
                    for (Thread thread : threads) {
                        thread.start();
                        assertThat(
                                        Deadline.after(Duration.ofMinutes(1))
                                                .poll(
                                                        Duration.ofMillis(1),
                                                        () ->
                                                                thread.getState()
                                                                        == Thread.State.WAITING))
                                .isTrue();
                    }
                });
        for (Thread thread : threads) {
            thread.join();
        }

        assertThat(committed).containsExactly(3L);
    }

    @Test
    void leavesAnotherPartitionOfTheSameNameAlone() {
        edit(PARTITION.toBuilder().setId(2).build());

        assertThat(committed).containsExactly(0L);
    }

    @Test
    void aFailedCommitFailsItsEdit() {
        assertThatThrownBy(() ->
                        edits.make(
                                PARTITION,
                                same -> same,
                                _ -> {
                                    throw new LogUnavailableException("no node leads");
                                }))
                .hasMessageContaining("no node leads");
    }
}
