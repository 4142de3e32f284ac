package proglog.course;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Bytes;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;
import proglog.consensus.ConsensusStats;
import proglog.consensus.Leadership;
import proglog.consensus.NotLeaderException;
import proglog.consensus.StateMachine;

/// What the reader's code can observe of Raft. The engine `course` and every fake pass it, so no
/// check is kinder than a real cluster.
public abstract class RaftContract {

    private static final Bytes COMMAND = Bytes.utf8("command");
    private static final Bytes POISON = Bytes.utf8("poison");
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private record Applied(long index, Bytes command, Thread thread) {}

    private final List<Applied> applied = new CopyOnWriteArrayList<>();
    Consensus<Long> raft;

    /// Starts the node `a`, which leads or will soon.
    protected abstract Consensus<Long> start(StateMachine<Long> machine, Path folder)
            throws IOException;

    /// Ends the term in which `a` leads.
    protected abstract void endTerm() throws Exception;

    @BeforeEach
    final void startTheLeader(@TempDir Path folder) throws IOException {
        raft = start(new Machine(), folder);
        await(() -> raft.leadership().isSelf() && raft.nodes().stream().anyMatch(raft::hasVote));
    }

    @AfterEach
    final void closeTheLeader() {
        raft.close();
    }

    static void await(BooleanSupplier condition) {
        assertThat(Deadline.after(LIMIT).poll(Duration.ofMillis(1), condition)).isTrue();
    }

    static <T> T result(CompletableFuture<T> call) {
        return call.orTimeout(LIMIT.toSeconds(), SECONDS).join();
    }

    // As a dependent action sees it, so a CompletionException around it would show.
    static Throwable failure(CompletableFuture<?> call) {
        return result(call.handle((_, thrown) -> thrown));
    }

    final CompletableFuture<Long> propose(Bytes command) {
        return raft.propose(raft.leadership().term(), command);
    }

    @Test
    final void appliesCommandsInOrderAndNotOnTheCallersThread() {
        List<Bytes> commands = Stream.of("x", "y", "z").map(Bytes::utf8).toList();

        var calls = commands.stream().map(this::propose).toList();

        assertThat(calls.stream().map(RaftContract::result)).containsExactly(1L, 2L, 3L);
        assertThat(applied.stream().map(Applied::command)).isEqualTo(commands);
        assertThat(applied.stream().map(Applied::thread)).doesNotContain(Thread.currentThread());
        assertThat(applied.getLast().index()).as("an index counts no commands").isGreaterThan(3);
    }

    @Test
    final void completesFuturesOnAThreadOfItsOwn() {
        Thread caller = Thread.currentThread();

        await(() ->
                !result(propose(COMMAND).thenApply(_ -> Thread.currentThread())).equals(caller));
        await(() -> !result(raft.barrier().thenApply(_ -> Thread.currentThread())).equals(caller));
    }

    @Test
    final void rejectsReservedCommandsAndOtherTerms() {
        for (Bytes reserved : List.of(Bytes.EMPTY, Bytes.copyOf((byte) 128))) {
            assertThatThrownBy(() -> result(propose(reserved)))
                    .isInstanceOf(IllegalArgumentException.class);
        }
        assertThat(failure(raft.propose(raft.leadership().term() - 1, COMMAND)))
                .isInstanceOf(NotLeaderException.class);
        assertThat(applied).isEmpty();
    }

    @Test
    final void tellsListenersAtOnceAndThenOnAThreadOfItsOwn() throws Exception {
        long term = raft.leadership().term();
        Map<Boolean, Thread> told = new ConcurrentHashMap<>(); // by whether the term is over

        try (var _ =
                raft.listen(now -> told.putIfAbsent(now.term() > term, Thread.currentThread()))) {
            assertThat(told).containsEntry(false, Thread.currentThread());
            endTerm();
            await(() -> told.containsKey(true));
        }

        assertThat(told.get(true)).isNotEqualTo(Thread.currentThread());
    }

    @Test
    final void rejectsEveryCallAfterClose() {
        raft.close();

        assertStopped();
        assertThat(raft.failure()).isNotDone();
    }

    @Test
    final void stopsWhenItsMachineThrows() {
        assertThatThrownBy(() -> result(propose(POISON))).isInstanceOf(RuntimeException.class);

        assertThat(result(raft.failure())).contains("poisoned");
        assertThat(raft.nodes()).noneMatch(raft::hasVote);
        assertThat(raft.stats().role()).isEqualTo(ConsensusStats.Role.FAILED);
        assertStopped();
    }

    private void assertStopped() {
        assertThat(raft.leadership().leader()).isEmpty();
        assertThat(failure(propose(COMMAND))).isInstanceOf(NotLeaderException.class);
        assertThat(failure(raft.removeVoter("b"))).isInstanceOf(NotLeaderException.class);
        assertThat(failure(raft.barrier())).isInstanceOf(LogUnavailableException.class);
        assertThat(applied).isEmpty();
    }

    /// The rest of the contract, for a Raft whose voters can change. It begins with `a` alone.
    public abstract static class WithChanges extends RaftContract {

        final ClusterNode b = Engines.localNodes("b").getFirst();

        /// Starts a node that waits to be added.
        protected abstract Consensus<Long> startOther(ClusterNode self, StateMachine<Long> machine)
                throws IOException;

        /// From now on, the other node stores no entries.
        protected abstract void stallOther();

        private Consensus<Long> startB() throws IOException {
            return startOther(b, new Machine());
        }

        @Override
        protected final void endTerm() throws IOException {
            try (var _ = startB()) {
                result(raft.addVoter(b));
                result(raft.transferLeadership("b"));
            }
        }

        @Test
        final void aNewNodeKnowsNothingUntilItIsAdded() throws IOException {
            var seen = new AtomicInteger();
            try (Consensus<Long> other = startB();
                    var _ = other.watchNodes(() -> seen.set(other.nodes().size()))) {
                assertThat(other.nodes()).isEmpty();
                assertThat(other.leadership().leader()).isEmpty();

                result(raft.addVoter(b));

                assertThat(raft.hasVote(b)).isTrue();
                await(() -> seen.get() == 2);
                assertThat(failure(other.removeVoter("a"))).isInstanceOf(NotLeaderException.class);
            }
        }

        @Test
        final void anUncommittedVoteIsListedAndKeepsOtherChangesOut() {
            stallOther();

            CompletableFuture<Void> added = raft.addVoter(b);

            await(() -> raft.nodes().contains(b));
            assertThat(raft.nodes()).noneMatch(raft::hasVote);
            assertThat(failure(raft.removeVoter("b"))).isInstanceOf(LogUnavailableException.class);
            assertThat(added).isNotDone();
        }

        @Test
        final void closeLeavesTheOutcomeOfPendingCallsUnknown() {
            stallOther();
            List<CompletableFuture<?>> calls =
                    List.of(raft.addVoter(b), propose(COMMAND), raft.barrier());

            raft.close();

            assertThat(calls.stream().map(RaftContract::failure))
                    .hasOnlyElementsOfType(OutcomeUnknownException.class);
        }

        /// `a` hears of a later term.
        protected abstract void depose();

        @Test
        final void aLaterTermLeavesTheOutcomeOfPendingCallsUnknown() {
            stallOther();
            List<CompletableFuture<?>> calls = List.of(raft.addVoter(b), propose(COMMAND));
            await(() -> raft.nodes().contains(b));

            depose();

            assertThat(calls.stream().map(RaftContract::failure))
                    .hasOnlyElementsOfType(OutcomeUnknownException.class);
        }

        @Test
        final void theOnlyVoterStaysTheLeader() {
            Leadership before = raft.leadership();

            result(raft.transferLeadership("a"));

            assertThat(failure(raft.transferLeadership("b")))
                    .isInstanceOf(LogUnavailableException.class);
            assertThat(failure(raft.removeVoter("a"))).isInstanceOf(LogUnavailableException.class);
            assertThat(raft.leadership()).isEqualTo(before);
        }
    }

    /// Notes its commands, and returns their number.
    final class Machine implements StateMachine<Long> {

        @Override
        public Long apply(long index, Bytes command) {
            if (command.equals(POISON)) {
                throw new IllegalStateException("poisoned");
            }
            applied.add(new Applied(index, command, Thread.currentThread()));
            return (long) applied.size();
        }

        @Override
        public void snapshot(OutputStream target) {}

        @Override
        public void restore(InputStream source) {}
    }
}
