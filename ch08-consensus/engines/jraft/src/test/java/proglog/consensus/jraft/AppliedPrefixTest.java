package proglog.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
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

        assertThat(new AppliedPrefix(() -> 5, _ -> 1).removeFrom(request)).isSameAs(request);
        assertThat(released(4).removeFrom(request)).isSameAs(request);
        assertThat(released(3).removeFrom(request)).isSameAs(request);
    }

    /// Of a follower that has applied and released the entries up to `index`.
    private static AppliedPrefix released(long index) {
        return new AppliedPrefix(() -> index, _ -> 0);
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
