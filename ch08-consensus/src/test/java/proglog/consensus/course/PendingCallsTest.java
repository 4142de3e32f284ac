package proglog.consensus.course;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.Bytes;
import proglog.consensus.ClusterNode;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.ConsensusStats;
import proglog.consensus.ListMachine;
import proglog.consensus.NotLeaderException;
import proglog.raft.AppendEntries;
import proglog.raft.LogEntry;
import proglog.raft.Message;
import proglog.raft.OutgoingMessage;
import proglog.raft.PersistentState;
import proglog.raft.Raft;
import proglog.raft.RaftConfig;
import proglog.raft.RaftCore;
import proglog.raft.ReadIndex;
import proglog.raft.RequestVote;
import proglog.raft.Snapshot;
import proglog.raft.TimeoutNow;
import proglog.raft.VoterSet;

/// Commands and reads on their way from a caller through Raft to the state machine.
final class PendingCallsTest {

    private static final VoterSet VOTERS = VoterSet.of("a", "b");
    private static final Bytes X = Bytes.utf8("x");

    private final Raft raft =
            new Raft(
                    "a",
                    PersistentState.initial(VOTERS),
                    RaftConfig.DEFAULT,
                    new SplittableRandom(1),
                    0);
    private final ListMachine machine = new ListMachine();
    private final RaftInputs inputs = new RaftInputs();
    private final PendingCommands<Integer> commands = new PendingCommands<>("a");
    private final PendingReads reads = new PendingReads(100);
    private final Applier<Integer> applier = new Applier<>("a", machine, commands, inputs);

    @BeforeEach
    void start() {
        applier.start();
    }

    @AfterEach
    void stop() {
        applier.close();
    }

    @Test
    void aCommandGetsItsResultWhenItIsAppliedOnce() throws Exception {
        assertThat(propose(0)).isCompletedExceptionally();
        lead();
        assertThat(propose(0)).isCompletedExceptionally();
        raft.propose(AddressBook.note(List.of()));
        CompletableFuture<Integer> result = propose(1);

        applier.apply(log(3));
        applier.apply(log(3));
        awaitApplier();

        assertThat(result).isCompletedWithValue(0);
        assertThat(machine.applied()).containsExactly("x");
        assertThat(applier.applied()).isEqualTo(3);
        assertThat(applier.begunTerm()).isOne();
        assertThat(inputs.next()).as("what wakes Raft when its term has begun").isPresent();
        assertThat(inputs.next()).isEmpty();
    }

    @Test
    void aCommandWaitsDuringAHandoverAndGetsNoResultUnderAnotherLeader() {
        lead();
        CompletableFuture<Integer> before = propose(1);
        raft.transferLeadership("b");
        CompletableFuture<Integer> during = propose(1);
        assertThat(during).isNotDone();

        raft.receive(new AppendEntries(2, "b", 0, 0, List.of(), 0, 0));
        commands.leadershipLost();
        commands.propose(raft);
        commands.applied(2, 0);

        assertThat(during.exceptionNow()).isInstanceOf(NotLeaderException.class);
        assertThat(before).isNotDone();
    }

    @Test
    void aReadAsksUntilItIsAnsweredAndEndsWhenThatMuchIsApplied() throws Exception {
        raft.receive(new AppendEntries(1, "b", 0, 0, List.of(), 0, 0));
        CompletableFuture<Void> read = new CompletableFuture<>();
        reads.add(read);
        List<Message> question = ask(0);
        assertThat(ask(99)).isEmpty();
        assertThat(ask(100)).isEqualTo(question).hasSize(1);

        reads.answered(new ReadIndex.Reply(1, "b", ((ReadIndex) question.getFirst()).read(), 1));
        assertThat(ask(200)).isEmpty();
        reads.end(applier);
        awaitApplier();
        assertThat(read).isNotDone();

        applier.apply(List.of(new LogEntry(1, 1, new LogEntry.Blank())));
        reads.end(applier);
        awaitApplier();
        assertThat(read).isCompleted();
    }

    @Test
    void aReadThatItsCallerGaveUpIsNotAskedAgain() {
        raft.receive(new AppendEntries(1, "b", 0, 0, List.of(), 0, 0));
        CompletableFuture<Void> read = new CompletableFuture<>();
        reads.add(read);
        assertThat(ask(0)).hasSize(1);

        read.cancel(false);

        assertThat(ask(100)).isEmpty();
    }

    @Test
    void restoresTheStateOfASnapshot() throws Exception {
        machine.apply(1, X);
        Bytes data = SnapshotData.of(AddressBook.note(List.of()), applier.state());
        machine.apply(2, X);

        applier.restore(new Snapshot(7, 1, VOTERS, data));
        awaitApplier();

        assertThat(machine.applied()).containsExactly("x");
        assertThat(applier.applied()).isEqualTo(7);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFailureOfTheStateMachineReachesRaftsThread(boolean isOfDisk) throws Exception {
        machine.failSnapshots(isOfDisk ? new IOException("broken") : new Exception("broken"));

        applier.then(applier::state);

        Consumer<RaftCore> input = inputs.await(Long.MAX_VALUE).orElseThrow();
        assertThatThrownBy(() -> input.accept(raft)).hasRootCauseMessage("broken");
    }

    @Test
    void showsOtherThreadsHowFarTheVotersAreBehind(@TempDir Path folder) throws IOException {
        ConsensusConfig config = ConsensusConfig.of(new ClusterNode("a", "a:1", "a:2"), folder);
        try (NodeStorage storage = NodeStorage.open(config, "ours")) {
            assertThat(NodeView.of(raft, storage, new AddressBook(), 0).leads()).isFalse();
            lead();
            raft.stored(raft.output());
            raft.receive(new AppendEntries.Reply(1, "b", true, 1, 1L << 44));
            raft.output();
            raft.addVoter("learner");
            raft.propose(X);

            NodeView view = NodeView.of(raft, storage, new AddressBook(), 0);

            assertThat(view.leads()).isTrue();
            assertThat(view.term()).isOne();
            assertThat(view.stats().lag()).isEqualTo(Map.of("b", 1L));
            assertThat(view.failed().stats().role()).isEqualTo(ConsensusStats.Role.FAILED);
        }
    }

    @Test
    void aClosedNodeDropsItsInputs() {
        inputs.add(_ -> {});

        inputs.close();
        inputs.add(_ -> {});

        assertThat(inputs.next()).isEmpty();
    }

    private void lead() {
        raft.receive(new TimeoutNow(0, "b"));
        raft.receive(new RequestVote.Reply(1, "a", true));
        raft.receive(new RequestVote.Reply(1, "b", true));
    }

    private CompletableFuture<Integer> propose(long term) {
        CompletableFuture<Integer> result = new CompletableFuture<>();
        commands.add(term, X, result);
        commands.propose(raft);
        return result;
    }

    private List<LogEntry> log(long last) {
        return LongStream.rangeClosed(1, last).mapToObj(raft.log()::get).toList();
    }

    private List<Message> ask(long nowMillis) {
        reads.ask(raft, nowMillis);
        return raft.output().messages().stream().map(OutgoingMessage::message).toList();
    }

    private void awaitApplier() throws InterruptedException {
        CountDownLatch done = new CountDownLatch(1);
        applier.then(done::countDown);
        done.await();
    }
}
