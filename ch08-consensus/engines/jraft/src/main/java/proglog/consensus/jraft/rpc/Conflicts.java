package proglog.consensus.jraft.rpc;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.google.protobuf.Message;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import proglog.CommitLogException;
import proglog.consensus.jraft.log.CommittedPrefix.Applied;
import proglog.consensus.jraft.log.EntryHeader;
import proglog.consensus.jraft.log.EntryKind;
import proglog.consensus.jraft.log.RaftLog;
import proglog.consensus.jraft.snapshots.SnapshotCheck;
import proglog.consensus.jraft.snapshots.SnapshotState;

/// Keeps a leader from replacing entries that this node knows to be committed. Thread-safe.
///
/// In Raft no leader lacks a committed entry, unless a voter forgets what it has acknowledged, as
/// one does that starts from an old copy of its disk. Then this node may have the last copy of
/// acknowledged records. JRaft would overwrite them after a restart, or with a snapshot.
///
/// @param ownTerm the latest term that this node has heard of
/// @param onConflict is told why a leader is rejected
public record Conflicts(
        RaftLog log, CommitMark mark, LongSupplier ownTerm, Consumer<String> onConflict) {

    /// Why `request` must not reach JRaft; empty if it may.
    public Optional<String> rejection(Message request) {
        try {
            return switch (request) {
                case AppendEntriesRequest entries when RpcFrame.isAppend(entries) ->
                        rejection(entries);
                case RequestVoteRequest candidate -> rejection(candidate);
                case InstallSnapshotRequest offer ->
                        rejection(
                                mark.current(),
                                offer.getMeta().getLastIncludedIndex(),
                                offer.getMeta().getLastIncludedTerm());
                default -> Optional.empty();
            };
        } catch (CommitLogException _) { // JRaft reads the same entry, and handles the failure
            return Optional.empty();
        }
    }

    // A deposed leader may have other entries, and JRaft rejects it. The term is read after the
    // mark, so it is not below the term in which the marked entry was committed.
    private Optional<String> rejection(AppendEntriesRequest request) {
        Applied committed = mark.current();
        long before = request.getPrevLogIndex();
        if (request.getTerm() < ownTerm.getAsLong()) {
            return Optional.empty();
        }
        if (Fingerprint.differs(request, log)) {
            return Optional.of(report(committed, before));
        }
        if (before > committed.index()) {
            return Optional.empty();
        }
        int count = (int) Math.min(request.getEntriesCount(), committed.index() - before);
        long term = count == 0 ? request.getPrevLogTerm() : request.getEntries(count - 1).getTerm();
        return rejection(committed, before + count, term);
    }

    // Raft would vote for the later term. But as a leader that node would have a conflict with a
    // majority, and not with this node alone.
    private Optional<String> rejection(RequestVoteRequest candidate) {
        return candidate.getLastLogTerm() > log.end().term()
                        && candidate.getLastLogIndex() < mark.current().index()
                ? Optional.of("the candidate lacks committed entries")
                : Optional.empty();
    }

    private Optional<String> rejection(Applied committed, long index, long term) {
        return index <= committed.index() && differs(committed, index, term)
                ? Optional.of(report(committed, index))
                : Optional.empty();
    }

    // If retention has deleted the entry, it is only known that terms never go back.
    private boolean differs(Applied committed, long index, long term) {
        long own = index == committed.index() ? committed.term() : log.term(index);
        return own == 0 ? term > committed.term() : term != own;
    }

    /// Checks the received snapshot in `folder` as [SnapshotCheck] does, and fails also if its log
    /// is not a continuation of the committed entries.
    public void checkSnapshot(Path folder, Set<String> names) throws IOException {
        Applied committed = mark.current();
        long last = SnapshotState.read(folder.resolve(SnapshotState.FILE)).index();
        AtomicLong found = new AtomicLong();
        SnapshotCheck.of(
                folder,
                names,
                (header, index) -> {
                    if (index <= last && !mayFollow(committed, index, header)) {
                        found.compareAndSet(0, index);
                    }
                });
        if (found.get() != 0) {
            throw new IOException(report(committed, found.get()));
        }
    }

    // The leader's retention may have deleted the marked entry. But each term begins with a
    // configuration, so an entry with none between the mark and itself has the term of the mark.
    private static boolean mayFollow(Applied committed, long index, EntryHeader header) {
        if (index < committed.index()) {
            return true;
        }
        boolean isOfSameTerm =
                index == committed.index()
                        || (header.kind() != EntryKind.CONFIGURATION
                                && header.configuration() > 0
                                && header.configuration() <= committed.index());
        return isOfSameTerm ? header.term() == committed.term() : header.term() >= committed.term();
    }

    private String report(Applied committed, long index) {
        String why =
                ("the leader's entry %s conflicts with this replica's entries, which are committed"
                                + " up to entry %s of term %s; another node has probably started"
                                + " from an old copy of its data directory")
                        .formatted(index, committed.index(), committed.term());
        onConflict.accept(why);
        return why;
    }
}
