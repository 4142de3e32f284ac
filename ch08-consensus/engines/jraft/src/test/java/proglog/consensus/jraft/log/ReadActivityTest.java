package proglog.consensus.jraft.log;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.google.protobuf.Message;
import org.junit.jupiter.api.Test;

final class ReadActivityTest {

    private final ReadActivity follower = new ReadActivity();

    @Test
    void aReaderHasASecondToReadABurst() {
        apply(1_000);

        assertThat(isUnreadAt(ReadActivity.UNREAD_NANOS - 1)).isFalse();
        assertThat(isUnreadAt(ReadActivity.UNREAD_NANOS)).isTrue();
    }

    @Test
    void aFewEntriesMayStayUnread() {
        apply(ReadActivity.UNREAD_ENTRIES - 1);
        assertThat(isUnreadAt(ReadActivity.UNREAD_NANOS)).isFalse();

        apply(1);
        assertThat(isUnreadAt(ReadActivity.UNREAD_NANOS)).isTrue();
    }

    private void apply(int entries) {
        for (int i = 0; i < entries; i++) {
            follower.applied(0);
        }
    }

    private boolean isUnreadAt(long nanos) {
        Message response = AppendEntriesResponse.newBuilder().setTerm(1).setSuccess(true).build();
        return ReadActivity.isUnread(follower.mark(response, nanos));
    }
}
