package proglog.kafka.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class MemoryPoolTest {

    private static final int MIB = 1 << 20;

    private final MemoryPool budget = new MemoryPool(32 * MIB);

    private record Asked(MemoryPool.Share share, CompletableFuture<?> granted) {
        boolean isGranted() {
            return granted.isDone();
        }
    }

    private Asked ask(String principal, Object connection, int bytes) {
        MemoryPool.Share share = budget.open(principal, connection, connection.equals("known"));
        return new Asked(share, share.ask(bytes));
    }

    private List<Asked> crowd(String principal, int count) {
        return IntStream.range(0, count).mapToObj(_ -> ask(principal, new Object(), MIB)).toList();
    }

    @Test
    void aConnectionGetsHalfAndItsOwnWaitIsNoShortage() {
        List<Asked> all = IntStream.range(0, 32).mapToObj(_ -> ask("shop", "one", MIB)).toList();

        assertThat(all).filteredOn(Asked::isGranted).hasSize(16);
        assertThat(budget.isShort()).isFalse();
        assertThat(ask("shop", "other", MIB).granted()).isDone();
    }

    @Test
    void aPrincipalGetsThreeQuarters() {
        assertThat(crowd("shop", 32)).filteredOn(Asked::isGranted).hasSize(24);
        assertThat(budget.isShort()).isTrue();
        assertThat(ask("billing", "other", MIB).granted()).isDone();
    }

    @Test
    void aShareBeyondTheBudgetKeepsOnlyOtherLargeOnesWaiting() {
        assertThat(ask("shop", "a", 40 * MIB).granted()).isDone();
        assertThat(ask("shop", "b", 5 * MIB).granted()).isNotDone();
        assertThat(ask("shop", "c", MIB).granted()).isDone();
        assertThat(ask("shop", "d", 10_000).granted()).isDone();
    }

    @Test
    void servesTheOldestAndTheNewestInTurn() {
        List<Asked> all = crowd("shop", 100);
        all.get(0).share().close();
        all.get(1).share().close();

        assertThat(all.subList(24, 100))
                .filteredOn(Asked::isGranted)
                .containsExactly(all.get(24), all.get(99));
    }

    @Test
    void aKnownClientDoesNotWaitInTheMiddleOfACrowd() {
        List<Asked> before = crowd("shop", 100);
        Asked known = ask("shop", "known", MIB);
        var _ = crowd("shop", 100);
        before.get(0).share().close();
        before.get(1).share().close();

        assertThat(known.granted()).isDone();
    }

    @Test
    void revokesStalledSharesOnlyForOneThatWaitsAndSparesASmallPrincipal() {
        List<Asked> revoked = new ArrayList<>();
        List<Asked> stalled = new ArrayList<>(crowd("phone", 1));
        while (budget.free() > 0) {
            Asked last = stalled.getLast();
            last.share().stall(() -> revoked.add(last));
            stalled.addAll(crowd("shop", 1));
        }
        assertThat(revoked).isEmpty();

        Asked waiting = ask("billing", "other", MIB);
        assertThat(revoked).hasSizeBetween(1, 5).doesNotContain(stalled.getFirst());
        revoked.getFirst().share().close();
        assertThat(waiting.granted()).isDone();
    }

    @Test
    void sharesGrowWithoutAGrantUpToHalfOfTheBudget() {
        MemoryPool.Share share = budget.open("shop", "one", true);

        assertThat(share.tryGrow(MIB)).isTrue();
        assertThat(share.tryGrow(16 * MIB)).isTrue();
        assertThat(share.tryGrow(16 * MIB + 1)).isFalse();
        assertThat(share.ask(MIB)).isDone();
        assertThat(budget.free()).isEqualTo(16 * MIB);
    }

    @Test
    void memoryThatIsInUseMayExceedTheBudgetAndRevokesNoShareThatHasResumed() {
        List<String> revoked = new ArrayList<>();
        MemoryPool.Share share = budget.open("shop", "one", true);
        share.force(32 * MIB);
        assertThat(budget.isShort()).isFalse();
        share.stall(() -> revoked.add("resumed"));
        share.resume();

        budget.open("shop", "other", true).force(1);
        share.stall(() -> revoked.add("stalled"));

        assertThat(revoked).containsExactly("stalled");
    }
}
