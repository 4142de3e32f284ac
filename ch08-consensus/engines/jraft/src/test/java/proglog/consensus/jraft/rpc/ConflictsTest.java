package proglog.consensus.jraft.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.Deadline;
import proglog.consensus.jraft.log.CommittedPrefix.Applied;
import proglog.consensus.jraft.log.Logs;
import proglog.consensus.jraft.log.RaftLog;
import proglog.consensus.jraft.snapshots.SnapshotFiles;
import proglog.consensus.jraft.threads.Quiescence;

/// The node has the entries 1 to 10 of term 2, knows that those up to 6 are committed, and is in
/// term 3.
final class ConflictsTest {

    private final Path folder;
    private final RaftLog log;
    private final CommitMark mark;
    private final Conflicts conflicts;
    private final List<String> reported = new ArrayList<>();

    ConflictsTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        this.log = Logs.open(folder);
        log.append(List.of(Logs.configuration(1, 2, "a:1")));
        Logs.append(log, 2, 9);
        log.committed().applies(6, 2);
        this.mark = CommitMark.open(folder, log);
        this.conflicts = new Conflicts(log, mark, () -> 3, reported::add);
    }

    @AfterEach
    void close() {
        mark.close();
        log.close();
    }

    @Test
    void aLeaderMayRepeatCommittedEntriesAndReplaceTheOthers() {
        assertThat(conflicts.rejection(entries(3, 4, 2, 2, 2, 3))).isEmpty();
        assertThat(conflicts.rejection(entries(3, 6, 2, 3))).isEmpty();
        assertThat(conflicts.rejection(entries(3, 7, 3))).isEmpty();
        assertThat(conflicts.rejection(entries(3, 0, 0, 2))).isEmpty();
        assertThat(reported).isEmpty();
    }

    @Test
    void aLeaderMayNotReplaceACommittedEntry() {
        assertThat(conflicts.rejection(entries(3, 4, 2, 2, 3, 3))).isPresent();
        assertThat(conflicts.rejection(entries(3, 2, 2, 3))).as("below the mark").isPresent();
        assertThat(conflicts.rejection(entries(3, 5, 3))).as("a probe").isPresent();
        assertThat(reported).hasSize(3).allMatch(why -> why.contains("up to entry 6 of term 2"));
    }

    @Test
    void aLeaderMayNotHaveAnotherEntryOfTheSameIndexAndTerm() {
        AppendEntriesRequest probe = entries(3, 8, 2);
        try (RaftLog other = Logs.open(folder.resolve("other"))) {
            other.append(List.of(Logs.configuration(1, 2, "a:1")));
            Logs.append(other, 2, 6);
            other.append(List.of(Logs.data(8, 2, 1, 8, 61)));

            assertThat(conflicts.rejection(Fingerprint.addTo(probe, log))).isEmpty();
            assertThat(conflicts.rejection(Fingerprint.addTo(entries(3, 7, 2), other))).isEmpty();
            assertThat(conflicts.rejection(Fingerprint.addTo(probe, other))).isPresent();
        }
    }

    @Test
    void aCandidateOfALaterTermGetsNoVoteWithoutTheCommittedEntries() {
        RequestVoteRequest.Builder candidate = RequestVoteRequest.newBuilder().setLastLogTerm(3);

        assertThat(conflicts.rejection(candidate.setLastLogIndex(5).buildPartial())).isPresent();
        assertThat(conflicts.rejection(candidate.setLastLogIndex(7).buildPartial())).isEmpty();
        assertThat(reported).isEmpty();
    }

    @Test
    void aDeposedLeaderIsLeftToRaft() {
        assertThat(conflicts.rejection(entries(1, 4, 1, 1))).isEmpty();
    }

    @Test
    void theOfferOfASnapshotMayNotContradictACommittedEntry() {
        assertThat(conflicts.rejection(offer(5, 2))).isEmpty();
        assertThat(conflicts.rejection(offer(7, 3))).isEmpty();
        assertThat(conflicts.rejection(offer(5, 3))).isPresent();
    }

    @Test
    void aSnapshotMayContinueTheCommittedEntries() throws IOException {
        checkSnapshot(7, 1);
        checkSnapshot(7, 60);

        assertThat(reported).isEmpty();
    }

    @Test
    void aSnapshotMayNotReplaceThemEvenIfItsLogBeginsAfterThem() {
        assertThatIOException().isThrownBy(() -> checkSnapshot(6, 1));
        assertThatIOException().isThrownBy(() -> checkSnapshot(5, 60));

        assertThat(reported).hasSize(2);
    }

    @Test
    void theMarkReachesItsFileWhileTheNodeRuns() {
        mark.follow(new Quiescence());

        Background.until(() -> afterRestart().equals(new Applied(6, 2)));
    }

    @Test
    void theMarkIsNeverAheadOfTheDisk() {
        log.committed().applies(12, 2);
        mark.close();

        assertThat(afterRestart()).isEqualTo(new Applied(10, 2));
    }

    @Test
    void aMarkThatIsDamagedOrOfOtherEntriesCountsAsNone() throws IOException {
        mark.close();
        Path file = folder.resolve("commit");
        byte[] whole = Files.readAllBytes(file);
        byte[] damaged = whole.clone();
        damaged[7] ^= 1;
        Files.write(file, damaged);
        assertThat(afterRestart()).isEqualTo(Applied.NONE);

        Files.write(file, whole);
        log.truncateSuffix(6);
        assertThat(afterRestart()).isEqualTo(Applied.NONE);
    }

    @Test
    void aNodeThatKnowsOfNoCommitWritesNoMark(@TempDir Path empty) throws IOException {
        try (RaftLog other = Logs.open(empty)) {
            CommitMark.open(empty, other).close();
        }

        assertThat(empty.resolve("commit")).doesNotExist();
    }

    @Test
    void aNodeThatStopsWritesEvenAnUnchangedMark() throws IOException {
        mark.close();
        CommitMark unchanged = CommitMark.open(folder, log);
        Files.write(folder.resolve("commit"), new byte[30]);

        unchanged.close();

        assertThat(afterRestart()).isEqualTo(new Applied(6, 2));
    }

    @Test
    void aRejectionNamesTheConflictingEntry() {
        assertThat(conflicts.rejection(entries(3, 6, 3)).orElseThrow())
                .startsWith("the leader's entry 6 conflicts");
        assertThat(conflicts.rejection(entries(3, 3, 2, 2, 3)).orElseThrow())
                .startsWith("the leader's entry 5 conflicts");
    }

    @Test
    void aCandidateOfTheSameTermOrThatReachesTheMarkIsLeftToRaft() {
        var sameTerm = RequestVoteRequest.newBuilder().setLastLogTerm(2).setLastLogIndex(5);
        var atMark = RequestVoteRequest.newBuilder().setLastLogTerm(3).setLastLogIndex(6);

        assertThat(conflicts.rejection(sameTerm.buildPartial())).isEmpty();
        assertThat(conflicts.rejection(atMark.buildPartial())).isEmpty();
    }

    @Test
    void anEntryBelowTheMarkMustHaveTheTermThatItHasInTheLog() {
        Logs.append(log, 3, 2);
        log.committed().applies(12, 3);

        assertThat(conflicts.rejection(offer(5, 2))).isEmpty();
        assertThat(conflicts.rejection(offer(5, 1))).isPresent();
        assertThat(conflicts.rejection(offer(5, 3))).isPresent();
    }

    @Test
    void aDeletedEntryMayHaveAnyTermUpToThatOfTheMark() {
        log.files().roll();
        Logs.append(log, 3, 2);
        log.committed().applies(12, 3);
        log.files().truncatePrefix(11);

        assertThat(conflicts.rejection(offer(5, 1))).isEmpty();
        assertThat(conflicts.rejection(offer(5, 3))).isEmpty();
        assertThat(conflicts.rejection(offer(5, 4))).isPresent();
    }

    @Test
    void aSnapshotMayChangeTheVotersInTheTermOfTheMark() throws IOException {
        log.append(List.of(Logs.configuration(11, 2, "a:1,b:1")));

        checkSnapshot(log);

        assertThat(reported).isEmpty();
    }

    @Test
    void theLastEntryOfASnapshotMayNotReplaceTheMarkedEntry() {
        try (RaftLog leader = Logs.open(folder.resolve("leader"))) {
            leader.append(List.of(Logs.configuration(1, 2, "a:1")));
            Logs.append(leader, 2, 4);
            leader.append(List.of(Logs.configuration(6, 3, "a:1")));

            assertThatIOException()
                    .isThrownBy(() -> checkSnapshot(leader))
                    .withMessageStartingWith("the leader's entry 6 conflicts");
        }
    }

    @Test
    void aSnapshotMayNotBeginATermAtTheMarkEvenIfThatEntryIsDeleted() {
        assertThatIOException().isThrownBy(() -> checkSnapshot(6, 60));

        assertThat(reported).hasSize(1);
    }

    // What the file says to a log with the same terms that has applied nothing yet.
    private Applied afterRestart() {
        Path copy = folder.resolve("restarted");
        try (RaftLog other = Logs.open(copy)) {
            other.truncateSuffix(1);
            Logs.append(other, 2, (int) log.nextIndex() - 1);
            return CommitMark.open(folder, other).current();
        } catch (IOException failure) {
            throw new AssertionError(failure);
        }
    }

    /// Checks the snapshot of a leader whose term 3 begins at `change`, and whose retention may
    /// have deleted the entries before `first`.
    private void checkSnapshot(int change, long first) throws IOException {
        try (RaftLog leader = Logs.open(Files.createTempDirectory(folder, "leader"))) {
            leader.append(List.of(Logs.configuration(1, 2, "a:1")));
            Logs.append(leader, 2, change - 2);
            leader.append(List.of(Logs.configuration(change, 3, "a:1")));
            for (int i = 0; i < 8; i++) {
                Logs.append(leader, 3, 10);
            }
            var _ =
                    leader.read(files -> {
                        files.truncatePrefix(first);
                        return files;
                    });
            assertThat(leader.firstIndex() > 7).isEqualTo(first > 1);
            checkSnapshot(leader);
        }
    }

    private void checkSnapshot(RaftLog leader) throws IOException {
        Path target = Files.createTempDirectory(folder, "snapshot");
        long last = leader.nextIndex() - 1;
        Set<String> names =
                new HashSet<>(
                        new SnapshotFiles(leader).save(target, last, _ -> {}, Deadline.never()));
        LocalSnapshotMetaTable list = new LocalSnapshotMetaTable(new RaftOptions());
        list.setMeta(offer(last, leader.term(last)).getMeta());
        list.saveToFile(target.resolve(Snapshot.JRAFT_SNAPSHOT_META_FILE).toString());
        names.add(Snapshot.JRAFT_SNAPSHOT_META_FILE);
        conflicts.checkSnapshot(target, names);
    }

    private static AppendEntriesRequest entries(
            long leaderTerm, long before, long termBefore, long... terms) {
        AppendEntriesRequest.Builder request =
                AppendEntriesRequest.newBuilder()
                        .setGroupId("ours")
                        .setServerId("a:1")
                        .setPeerId("b:1")
                        .setCommittedIndex(0)
                        .setTerm(leaderTerm)
                        .setPrevLogIndex(before)
                        .setPrevLogTerm(termBefore)
                        .setData(ByteString.EMPTY);
        for (long term : terms) {
            request.addEntries(
                    EntryMeta.newBuilder().setTerm(term).setType(EntryType.ENTRY_TYPE_DATA));
        }
        return request.build();
    }

    private static InstallSnapshotRequest offer(long index, long term) {
        return InstallSnapshotRequest.newBuilder()
                .setMeta(
                        SnapshotMeta.newBuilder()
                                .setLastIncludedIndex(index)
                                .setLastIncludedTerm(term))
                .buildPartial();
    }
}
