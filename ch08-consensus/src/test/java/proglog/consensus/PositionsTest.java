package proglog.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static proglog.consensus.Commands.batch;
import static proglog.consensus.Commands.command;
import static proglog.consensus.SavedPositions.LOG_ID;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.Bytes;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.OutcomeUnknownException;
import proglog.Producers;

/// Positions are saved in the replicated log.
final class PositionsTest {

    private static TestCertificates certificates;
    private ScriptedNode node;
    private ScriptedConsensus<OffsetRange> consensus;
    private Positions positions;

    @BeforeAll
    static void certificates(@TempDir Path folder) {
        certificates = TestCertificates.make(folder);
    }

    @BeforeEach
    void start() throws IOException {
        node = ScriptedNode.start(certificates, "a");
        consensus = node.consensus();
        positions = node.log().positions();
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void findTheLatestSave() {
        consensus.lead(1);
        consensus.commitAtOnce();

        positions.save("reports", 7, soon());
        positions.save("mails", 3, soon());
        positions.save("reports", 5, soon());

        assertThat(positions.find("reports", soon())).hasValue(5);
        assertThat(positions.find("mails", soon())).hasValue(3);
        assertThat(positions.find("unknown", soon())).isEmpty();
    }

    // Another node may have answered a later save.
    @Test
    void failToFindWithoutAMajority() {
        consensus.onBarrier(CompletableFuture::new);

        assertThatThrownBy(() -> positions.find("reports", Deadline.after(Duration.ofMillis(50))))
                .isInstanceOf(LogUnavailableException.class)
                .hasMessage("no majority confirmed in time which records are committed");
    }

    @Test
    void takeNoOffsetFromRecords() {
        consensus.lead(1);
        consensus.commitAtOnce();
        node.log().append(Bytes.utf8("a"));

        positions.save("reports", 1, soon());

        assertThat(node.log().append(Bytes.utf8("b"))).isEqualTo(1);
        assertThat(node.log().offsets()).isEqualTo(new OffsetRange(0, 2));
        assertThat(node.log().read(1).value()).isEqualTo(Bytes.utf8("b"));
    }

    @Test
    void areSavedOnlyByTheLeader() {
        ClusterNode leader = new ClusterNode("b", "b:1", "b:2");
        consensus.follow(1, Optional.of(leader));

        assertThatThrownBy(() -> positions.save("reports", 7, soon()))
                .isInstanceOf(NotLeaderException.class)
                .hasMessage("a is not the leader; the leader is b at b:2");
        assertThat(consensus.log().lastIndex()).isZero();
    }

    @Test
    void mayBeSavedAfterATimeOut() {
        consensus.lead(1);
        Function<Deadline, Boolean> save =
                deadline -> {
                    positions.save("reports", 7, deadline);
                    return true;
                };

        assertThatThrownBy(() -> ShortDeadline.call(Duration.ofMillis(50), save))
                .isInstanceOf(OutcomeUnknownException.class);
        consensus.commit();

        assertThat(positions.find("reports", soon())).hasValue(7);
    }

    @Test
    void saveNothingAfterTheDeadline() {
        consensus.lead(1);
        Deadline passed = Deadline.after(Duration.ZERO);

        assertThatThrownBy(() -> positions.save("reports", 7, passed))
                .isInstanceOf(LogUnavailableException.class);
        assertThat(consensus.log().lastIndex()).isZero();
    }

    @Test
    @Tag("long")
    void refuseAFurtherNameInsteadOfForgettingOneThatMayBeInUse() {
        consensus.lead(1);
        consensus.commitAtOnce();
        for (int i = 0; i < Positions.MAX_NAMES; i++) {
            positions.save(lettered(i), i, soon());
        }

        assertThatThrownBy(() -> positions.save("one more", 0, soon()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("10000 consumers");
        positions.save(lettered(0), 5, soon());
        positions.delete(lettered(1), soon());
        positions.save("one more", 0, soon());
        assertThat(positions.applied()).hasSize(Positions.MAX_NAMES).containsEntry(lettered(0), 5L);
    }

    private static String lettered(int number) {
        return "n" + Character.toString(0x4E00 + number);
    }

    @Test
    void askForTheHolderOfANewNameOnlyAndKeepIt() {
        consensus.lead(1);
        consensus.commitAtOnce();
        positions.save("job", 1, () -> -1, soon());
        positions.save("job", 2, () -> 7, soon());
        positions.save("billing", 3, soon());

        assertThat(positions.applied()).isEqualTo(Map.of("job", 2L, "billing", 3L));
        assertThat(positions.holders()).isEqualTo(Map.of("job", -1, "billing", 0));
        assertThat(positions.usage()).isEqualTo(2.0 / Positions.MAX_NAMES);
    }

    @Test
    void countForTheirHolderForSevenDaysAlsoAfterASnapshot() throws IOException {
        LogStateMachine machine = new LogStateMachine(new RaftLogReader());
        machine.apply(1, new PositionCommand("job", 5, 7).encode());
        machine.apply(2, command(batch("a"), Duration.ofDays(7).toNanos()));
        machine.apply(3, new PositionCommand("billing", 5).encode());
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        machine.snapshot(snapshot);

        LogStateMachine restored = new LogStateMachine(new RaftLogReader());
        restored.restore(new ByteArrayInputStream(snapshot.toByteArray()));

        assertThat(restored.<Integer>positions(saved -> saved.holder("job"))).isEqualTo(7);
        assertThat(restored.<List<String>>positions(saved -> saved.savedAfter(0)))
                .containsExactly("billing");
    }

    @Test
    void haveRoomWhenTheLogHasGoneOnForSevenDaysAlsoAfterASnapshot() throws IOException {
        LogStateMachine machine = new LogStateMachine(new RaftLogReader());
        for (int i = 0; i < Positions.MAX_NAMES; i++) {
            machine.apply(i, new PositionCommand("name " + i, i).encode());
        }
        machine.apply(10_001, command(batch("a"), Duration.ofDays(6).toNanos()));
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        machine.snapshot(snapshot);
        machine.restore(new ByteArrayInputStream(snapshot.toByteArray()));
        assertThat(Positions.isFull(machine)).isTrue();

        machine.apply(10_002, command(batch("b"), Duration.ofDays(7).toNanos()));

        assertThat(Positions.isFull(machine)).isFalse();
    }

    @Test
    void forgetTheOldestSave() {
        LogStateMachine machine = new LogStateMachine(new RaftLogReader());
        for (int i = 0; i < Positions.MAX_NAMES; i++) {
            machine.apply(i, new PositionCommand("name " + i, i).encode());
        }
        var _ = machine.position("name 1"); // a read does not make it newer
        machine.apply(10_001, new PositionCommand("name 0", 1).encode());

        machine.apply(10_002, new PositionCommand("one more", 9).encode());

        assertThat(machine.position("name 0")).hasValue(1);
        assertThat(machine.position("name 1")).isEmpty();
        assertThat(machine.position("name 2")).hasValue(2);
        assertThat(machine.position("one more")).hasValue(9);
    }

    @Test
    void areInASnapshotAndInTheSameOrder() throws IOException {
        LogStateMachine machine = new LogStateMachine(new RaftLogReader());
        machine.apply(1, command(batch("a"), 0));
        machine.apply(2, new PositionCommand("é", 1).encode());
        machine.apply(3, new PositionCommand("b", Long.MAX_VALUE).encode());
        machine.apply(4, new PositionCommand("é", 2).encode());

        LogStateMachine other = new LogStateMachine(new RaftLogReader());
        other.apply(1, new PositionCommand("gone", 1).encode());
        other.restore(new ByteArrayInputStream(snapshot(machine)));

        assertThat(other.position("é")).hasValue(2);
        assertThat(other.position("b")).hasValue(Long.MAX_VALUE);
        assertThat(other.position("gone")).isEmpty();
        assertThat(snapshot(other)).isEqualTo(snapshot(machine));
    }

    @Test
    void areEmptyAfterASnapshotOfVersion1() throws IOException {
        LogStateMachine machine = new LogStateMachine(new RaftLogReader());
        machine.apply(1, new PositionCommand("gone", 1).encode());

        machine.restore(new ByteArrayInputStream(firstVersion(5)));

        assertThat(machine.nextOffset()).isEqualTo(5);
        assertThat(machine.position("gone")).isEmpty();
    }

    @Test
    void keepTheIdOfTheLogApartFromThoseOfConsumers() {
        consensus.lead(1);
        consensus.commitAtOnce();
        assertThat(positions.logId()).isZero();
        positions.save("reports", 7, soon());

        assertThat(consensus.propose(1, new PositionCommand(LOG_ID, 42).encode())).isCompleted();

        assertThat(positions.logId()).isEqualTo(42);
        assertThat(positions.all(soon())).isEqualTo(Map.of("reports", 7L));
        assertThat(positions.find(LOG_ID, soon())).isEmpty();
        assertThatThrownBy(() -> positions.delete(LOG_ID, soon())).hasMessageEndingWith("reserved");
        assertThatThrownBy(() -> positions.save("reports", PositionCommand.DELETED, soon()))
                .hasMessageEndingWith("reserved");
    }

    @Test
    void areSavedAndListedByAnyThread() throws InterruptedException {
        consensus.lead(1);
        consensus.commitAtOnce();
        positions.save("reports", 7, soon());
        assertThat(positions.applied()).containsOnlyKeys("reports");

        try (var other =
                Background.start(() -> {
                    positions.save("mails", 3, soon());
                    return positions.applied();
                })) {
            assertThat(other.result()).containsOnlyKeys("reports", "mails");
        }
    }

    @Test
    void areListedOnlyWhenAMajorityConfirmsThem() {
        consensus.onBarrier(() -> CompletableFuture.failedFuture(LogUnavailableException.closed()));

        assertThatThrownBy(() -> positions.all(Deadline.after(Duration.ZERO)))
                .isInstanceOf(LogUnavailableException.class);
    }

    @Test
    void keepTheirTimesAndTheIdOfTheLogInASnapshot() throws IOException {
        LogStateMachine machine = new LogStateMachine(new RaftLogReader());
        machine.apply(1, new PositionCommand(LOG_ID, 42).encode());
        machine.apply(2, command(batch("a"), 5));
        for (int i = 0; i < Positions.MAX_NAMES; i++) {
            machine.apply(3 + i, new PositionCommand("name " + i, i).encode());
        }
        machine.apply(20_000, command(batch("b"), 9));
        byte[] whole = snapshot(machine);
        LogStateMachine other = new LogStateMachine(new RaftLogReader());

        other.restore(new ByteArrayInputStream(whole));
        assertThat(other.position(LOG_ID)).hasValue(42);
        assertThat(other.position(SavedPositions.OLDEST_SAVE)).hasValue(5);

        int newer = 1 + Integer.BYTES + Long.BYTES * Positions.MAX_NAMES; // than earlier releases
        other.restore(new ByteArrayInputStream(whole, 0, whole.length - newer));
        assertThat(other.position(SavedPositions.OLDEST_SAVE)).hasValue(9);
    }

    private static byte[] firstVersion(long nextOffset) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeByte(1);
        out.writeLong(nextOffset);
        out.writeLong(0);
        new Producers().writeTo(out);
        return bytes.toByteArray();
    }

    private static byte[] snapshot(LogStateMachine machine) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        machine.snapshot(bytes);
        return bytes.toByteArray();
    }

    private static Deadline soon() {
        return Deadline.after(Duration.ofSeconds(30));
    }
}
