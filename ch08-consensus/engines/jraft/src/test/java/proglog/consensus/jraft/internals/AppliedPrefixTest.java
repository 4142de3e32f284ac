package proglog.consensus.jraft.internals;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

final class AppliedPrefixTest {

    @Test
    void leavesTheLaterEntriesWithTheirDataAndTheLeadersPreviousTerm() {
        AppendEntriesRequest request = after(4, "five", "", "seven", "eight");

        assertThat(released(5).removeFrom(request)).isEqualTo(after(5, "", "seven", "eight"));
        assertThat(released(7).removeFrom(request)).isEqualTo(after(7, "eight"));
    }

    @Test
    void leavesAProbeThatMatchesEveryLogIfAllEntriesAreApplied() {
        assertThat(released(6).removeFrom(after(4))).isEqualTo(after(0));
        assertThat(released(6).removeFrom(after(4, "five"))).isEqualTo(after(0));
        assertThat(released(6).removeFrom(after(4, "five", "six"))).isEqualTo(after(0));
    }

    @Test
    void leavesARequestThatJRaftCanCompareOrThatFollowsAGap() {
        AppendEntriesRequest request = after(4, "five", "six");
        AppliedPrefix unreleased = new AppliedPrefix(() -> 5, at -> 10 * at);

        assertThat(unreleased.removeFrom(request)).isSameAs(request);
        assertThat(released(4).removeFrom(request)).isSameAs(request);
        assertThat(released(3).removeFrom(request)).isSameAs(request);
    }

    @Test
    void acknowledgesNoEntryOfALaterTermThanTheLastAppliedEntry() {
        AppliedPrefix applied = new AppliedPrefix(() -> 9, at -> at == 9 ? 40 : 0);

        assertThat(applied.removeFrom(after(4))).isEqualTo(after(0));
        assertThat(applied.removeFrom(after(4, "five"))).isEqualTo(after(4, "five"));
        assertThat(applied.removeFrom(after(5))).isEqualTo(after(5));
    }

    @Test
    void exceedsOnlyASnapshotOfEarlierEntries() {
        assertThat(released(6).exceeds(offer(5, 60))).isTrue();
        assertThat(released(6).exceeds(offer(5, 61))).isFalse();
        assertThat(released(6).exceeds(offer(6, 60))).isFalse();
    }

    private static InstallSnapshotRequest offer(long index, long term) {
        var meta = SnapshotMeta.newBuilder().setLastIncludedIndex(index).setLastIncludedTerm(term);
        return InstallSnapshotRequest.newBuilder().setMeta(meta).buildPartial();
    }

    /// Of a follower that has applied and released the entries up to `index`.
    private static AppliedPrefix released(long index) {
        return new AppliedPrefix(() -> index, at -> at == index ? 10 * index : 0);
    }

    /// The term of each entry is ten times its index.
    private static AppendEntriesRequest after(long index, String... texts) {
        var request =
                AppendEntriesRequest.newBuilder()
                        .setGroupId("ours")
                        .setServerId("a:1")
                        .setPeerId("b:1")
                        .setTerm(100)
                        .setCommittedIndex(7)
                        .setPrevLogIndex(index)
                        .setPrevLogTerm(10 * index)
                        .setData(ByteString.copyFromUtf8(String.join("", texts)));
        for (int i = 0; i < texts.length; i++) {
            request.addEntries(
                    EntryMeta.newBuilder()
                            .setType(EntryType.ENTRY_TYPE_DATA)
                            .setTerm(10 * (index + 1 + i))
                            .setDataLen(texts[i].length()));
        }
        return request.build();
    }
}
