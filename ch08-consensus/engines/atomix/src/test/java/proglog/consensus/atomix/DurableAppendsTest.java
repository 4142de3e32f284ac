package proglog.consensus.atomix;

import static org.assertj.core.api.Assertions.assertThat;

import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.protocol.AppendRequest;
import io.atomix.protocols.raft.protocol.AppendResponse;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.atomix.protocols.raft.storage.log.entry.InitializeEntry;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import proglog.Background;

/// No response is sent, or counted, before the entries are on disk.
final class DurableAppendsTest {

    private static final long TERM = 3;

    private final List<CompletableFuture<Void>> syncs = new ArrayList<>();
    private final DurableAppends durable = new DurableAppends(this::sync);

    private CompletableFuture<Void> sync() {
        syncs.add(new CompletableFuture<>());
        return syncs.getLast();
    }

    private static AppendRequest append(long after, int entries) {
        List<RaftLogEntry> content = new ArrayList<>();
        for (int i = 0; i < entries; i++) {
            content.add(new InitializeEntry(TERM, 1));
        }
        return AppendRequest.builder()
                .withTerm(TERM)
                .withLeader(MemberId.from("a:1"))
                .withPrevLogIndex(after)
                .withPrevLogTerm(TERM)
                .withEntries(content)
                .withCommitIndex(0)
                .build();
    }

    private static CompletableFuture<AppendResponse> response() {
        return CompletableFuture.completedFuture(
                AppendResponse.builder()
                        .withStatus(RaftResponse.Status.OK)
                        .withTerm(TERM)
                        .withSucceeded(true)
                        .withLastLogIndex(1)
                        .build());
    }

    @Test
    void aFollowerRespondsWhenItsEntriesAreOnDisk() {
        CompletableFuture<AppendResponse> answer =
                durable.received(append(0, 1), DurableAppendsTest::response);

        assertThat(answer).isNotDone();
        syncs.getFirst().complete(null);
        assertThat(answer).isCompleted();
    }

    @Test
    void theResponseToAHeartbeatWaitsForEarlierEntries() {
        CompletableFuture<AppendResponse> first =
                durable.received(append(0, 1), DurableAppendsTest::response);
        CompletableFuture<AppendResponse> heartbeat =
                durable.received(append(1, 0), DurableAppendsTest::response);

        assertThat(heartbeat).isNotDone();
        syncs.forEach(sync -> sync.complete(null));
        assertThat(first).isCompleted();
        assertThat(heartbeat).isCompleted();
        assertThat(durable.received(append(1, 0), DurableAppendsTest::response)).isCompleted();
    }

    @Test
    void aFailedSyncFailsTheResponse() {
        CompletableFuture<AppendResponse> answer =
                durable.received(append(0, 1), DurableAppendsTest::response);

        syncs.getFirst().completeExceptionally(new AssertionError("disk"));
        assertThat(answer).isCompletedExceptionally();
    }

    @Test
    void aLeaderCountsAResponseWhenItsOwnEntriesAreOnDisk() {
        CompletableFuture<AppendResponse> counted = durable.sent(append(0, 1), response());

        assertThat(counted).isNotDone();
        syncs.getFirst().complete(null);
        assertThat(counted).isCompleted();
    }

    @Test
    void aLeaderSyncsOnceForAllFollowers() {
        CompletableFuture<AppendResponse> one = durable.sent(append(0, 5), response());
        CompletableFuture<AppendResponse> other = durable.sent(append(0, 5), response());

        assertThat(syncs).hasSize(1);
        syncs.getFirst().complete(null);
        assertThat(one).isCompleted();
        assertThat(other).isCompleted();
        assertThat(durable.sent(append(2, 3), response())).isCompleted();
        assertThat(durable.sent(append(5, 1), response())).isNotDone();
    }

    @Test
    void aLeaderWithoutFollowersAppliesWhenItsEntriesAreOnDisk() throws InterruptedException {
        try (Background<Boolean> apply =
                Background.start(() -> {
                    durable.awaitOwn(TERM, 4, () -> 7);
                    return true;
                })) {
            apply.awaitBlocked();
            syncs.getFirst().complete(null);

            assertThat(apply.result()).isTrue();
            durable.awaitOwn(TERM, 7, () -> 9);
            assertThat(syncs).hasSize(1);
        }
    }
}
