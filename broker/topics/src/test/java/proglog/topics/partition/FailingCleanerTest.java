package proglog.topics.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.LogUnavailableException;
import proglog.consensus.PeerNetwork;
import proglog.loadbalance.Message;
import proglog.storage.SealedStore;

/// Cleanings on a disk that is full or hangs.
@Tag("seconds")
final class FailingCleanerTest {

    @AutoClose private static PeerNetwork network;

    @TempDir Path directory;
    @AutoClose private LoneReplica replica;

    @BeforeAll
    static void listen(@TempDir Path certificates) throws IOException {
        network = LoneReplica.network(certificates);
    }

    @BeforeEach
    void open() throws IOException {
        replica =
                LoneReplica.open(
                        network,
                        directory,
                        LoneReplica.compacted().build(),
                        InstantSource.system());
    }

    private void append(String... keys) {
        var _ = replica.append(Stream.of(keys).map(Message.of("value")::withKey).toList());
    }

    private void assertNoScratchFiles() {
        assertThat(directory).isDirectoryNotContaining("glob:**/cleaning*");
    }

    // A cleaning of this partition has five pieces, and the last one ends just before the rename.
    @Test
    void aCleaningOnAFullDiskLosesNothingAndSucceedsLater() throws Exception {
        append("a", "a", "b");
        assertThat(replica.clean()).isTrue();
        append("b", "c");
        var before = replica.records();
        var full = new LogUnavailableException("the disk has no room");

        for (int pieces = 0; pieces < 5; pieces++) {
            Semaphore room = new Semaphore(pieces);
            Runnable pace =
                    () -> {
                        assertThat(replica.cleaner().scratchBytes()).isPositive();
                        if (!room.tryAcquire()) {
                            throw full;
                        }
                    };
            assertThatThrownBy(() -> replica.clean(pace)).isSameAs(full);
            assertThat(replica.records()).isEqualTo(before);
            assertNoScratchFiles();
        }

        assertThat(replica.clean()).isTrue();
        assertThat(replica.records()).containsOnlyKeys(1L, 3L, 4L);
    }

    @Test
    @Tag("long") // the rename is retried
    void aRenameThatIsRejectedIsReportedAndLosesNothing() throws Exception {
        append("a", "a", "b");
        assertThat(replica.clean()).isTrue();
        append("b", "c");
        var before = replica.records();

        try (Stream<Path> files = Files.walk(directory);
                SealedStore held =
                        SealedStore.open(
                                files.filter(file -> file.endsWith("log/" + SealedStore.NAME))
                                        .findFirst()
                                        .orElseThrow())) {
            var _ = held.read(held.summaryPosition());

            assertThatThrownBy(replica::clean).isInstanceOf(AccessDeniedException.class);
        }

        assertThat(replica.records()).isEqualTo(before);
        assertThat(replica.clean()).isTrue();
    }

    @Test
    void aCleaningThatHangsIsAbandonedAndSparesTheFilesOfTheReopenedReplica() throws Exception {
        append("a", "a");
        var hangs = new CompletableFuture<Boolean>();
        var responds = new CompletableFuture<Boolean>();
        Runnable hang =
                () -> {
                    hangs.complete(true);
                    responds.join();
                };
        var late = new FutureTask<>(() -> replica.clean(hang));
        Thread.ofPlatform().daemon().start(late);
        LoneReplica.deadline().await(hangs);

        replica.cleaner().close(Duration.ofMillis(10));
        replica.group().close();
        replica.log().close();
        open();
        assertNoScratchFiles();
        append("a", "b");

        Runnable finishLateCleaning =
                () -> {
                    responds.complete(true);
                    assertThat(LoneReplica.deadline().await(late)).isFalse();
                };
        assertThat(replica.clean(finishLateCleaning)).isTrue();
        assertThat(replica.records()).containsOnlyKeys(2L, 3L);
        assertNoScratchFiles();
    }
}
