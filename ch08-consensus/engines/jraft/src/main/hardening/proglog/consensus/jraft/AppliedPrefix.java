package proglog.consensus.jraft;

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
/// entries, and the follower can acknowledge them without a comparison. [Conflicts] looks for a
/// leader that breaks this rule. Thread-safe.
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
        var applier = (FSMCaller) PrivateField.read(node, "fsmCaller");
        var log = (LogManager) PrivateField.read(node, "logManager");
        return new AppliedPrefix(applier::getLastAppliedIndex, log::getTerm);
    }

    /// Whether the follower has applied more than `offer` contains.
    boolean exceeds(InstallSnapshotRequest offer) {
        return offer.getMeta().getLastIncludedIndex() < lastIndex.getAsLong();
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
        AppendEntriesRequest.Builder rest = request.toBuilder().clearEntries();
        if (previous + entries.size() <= last) { // index 0 matches every log, and commits nothing
            return rest.setPrevLogIndex(0).setPrevLogTerm(0).setData(ByteString.EMPTY).build();
        }
        List<EntryMeta> applied = entries.subList(0, (int) (last - previous));
        int bytes = Math.toIntExact(applied.stream().mapToLong(EntryMeta::getDataLen).sum());
        return rest.setPrevLogIndex(last)
                .setPrevLogTerm(applied.getLast().getTerm())
                .addAllEntries(entries.subList(applied.size(), entries.size()))
                .setData(request.getData().substring(bytes))
                .build();
    }
}
