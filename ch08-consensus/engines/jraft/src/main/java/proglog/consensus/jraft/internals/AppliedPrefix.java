package proglog.consensus.jraft.internals;

import com.alipay.sofa.jraft.FSMCaller;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.storage.LogManager;
import com.google.protobuf.ByteString;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;

/// The entries that a follower has applied. They are committed, so every later leader has the same
/// entries, and the follower can acknowledge them without a comparison. A leader from an old copy
/// of its disk breaks this rule: see `Conflicts`. Where retention has deleted the entries, only a
/// later term shows such a leader. Thread-safe.
///
/// A leader that has missed the follower's responses sends such entries again, or a snapshot of
/// them. JRaft rejects that snapshot as stale, and rejects the entries if the follower has released
/// them. The leader would retry until its next snapshot, which an idle log never takes.
///
/// @param lastIndex the index of the last applied entry
/// @param terms the term of the entry at an index; 0 if JRaft does not know the term
record AppliedPrefix(LongSupplier lastIndex, LongUnaryOperator terms) {

    /// Of a node that has not started.
    static final AppliedPrefix NONE = new AppliedPrefix(() -> 0, _ -> 0);

    /// Of `node`, which has started. The node's own getter of the index would wait for its lock.
    static AppliedPrefix of(NodeImpl node) {
        var applier = (FSMCaller) PrivateMember.FSM_CALLER.get(node);
        var log = (LogManager) PrivateMember.LOG_MANAGER.get(node);
        return new AppliedPrefix(applier::getLastAppliedIndex, log::getTerm);
    }

    /// Whether the follower has applied more than `offer` contains.
    boolean exceeds(InstallSnapshotRequest offer) {
        long last = lastIndex.getAsLong();
        return offer.getMeta().getLastIncludedIndex() < last
                && mayPrecede(offer.getMeta().getLastIncludedTerm(), last);
    }

    // Terms never go back. Only a leader that lacks committed entries has a later term before
    // `last`.
    private boolean mayPrecede(long term, long last) {
        return term <= terms.applyAsLong(last);
    }

    /// Returns `request` without the applied entries, if they follow an entry whose term is
    /// unknown. JRaft still checks the leader's term, and compares the last applied entry before it
    /// appends.
    AppendEntriesRequest removeFrom(AppendEntriesRequest request) {
        long last = lastIndex.getAsLong();
        long previous = request.getPrevLogIndex();
        if (previous >= last || terms.applyAsLong(previous) != 0) {
            return request;
        }
        List<EntryMeta> entries = request.getEntriesList();
        List<EntryMeta> applied = entries.stream().limit(last - previous).toList();
        long term = applied.isEmpty() ? request.getPrevLogTerm() : applied.getLast().getTerm();
        if (!mayPrecede(term, last)) {
            return request;
        }
        AppendEntriesRequest.Builder rest = request.toBuilder().clearEntries();
        if (applied.size() == entries.size()) { // index 0 matches every log, and commits nothing
            return rest.setPrevLogIndex(0).setPrevLogTerm(0).setData(ByteString.EMPTY).build();
        }

        int bytes = Math.toIntExact(applied.stream().mapToLong(EntryMeta::getDataLen).sum());
        return rest.setPrevLogIndex(last)
                .setPrevLogTerm(term)
                .addAllEntries(entries.subList(applied.size(), entries.size()))
                .setData(request.getData().substring(bytes))
                .build();
    }
}
