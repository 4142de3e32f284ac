package proglog.consensus.jraft.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.google.protobuf.Message;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import proglog.consensus.jraft.log.ReadActivity;

final class CommitNoticesTest {

    private final List<String> events = new ArrayList<>();
    private long nanos;
    private final ReadActivity follower = new ReadActivity();
    private final CommitNotices notices =
            new CommitNotices(
                    () -> events.add(CommitNotices.isSending() ? "notice" : "heartbeat"),
                    Runnable::run);

    @Test
    void anIdleFollowerGetsItAtOnce() {
        notices.send();

        assertThat(events).containsExactly("notice");
    }

    @Test
    void anUnreadFollowerGetsItWithTheNextSweepUnlessAnEntryCarriesIt() {
        acknowledge(ReadActivity.UNREAD_ENTRIES);
        notices.send();
        acknowledge(1);
        notices.sweep();
        notices.send();
        assertThat(events).isEmpty();

        notices.sweep();
        notices.sweep();

        assertThat(events).containsExactly("notice");
    }

    @Test
    void aFollowerWhoseReaderKeepsUpGetsItAtOnce() {
        acknowledge(ReadActivity.UNREAD_ENTRIES);
        follower.read();
        acknowledge(1);

        notices.send();

        assertThat(events).containsExactly("notice");
    }

    @Test
    void aReaderHasASecondToReadABurst() {
        for (int i = 0; i < 1_000; i++) {
            follower.applied(0);
        }
        Message response = AppendEntriesResponse.newBuilder().setTerm(1).setSuccess(true).build();

        assertThat(ReadActivity.isUnread(follower.mark(response, ReadActivity.UNREAD_NANOS - 1)))
                .isFalse();
        assertThat(ReadActivity.isUnread(follower.mark(response, ReadActivity.UNREAD_NANOS)))
                .isTrue();
    }

    // The response goes through its encoding on the wire.
    private void acknowledge(int entries) {
        for (int i = 0; i < entries; i++) {
            follower.applied(nanos);
        }
        nanos += ReadActivity.UNREAD_NANOS;
        Message response =
                follower.mark(
                        AppendEntriesResponse.newBuilder().setTerm(1).setSuccess(true).build(),
                        nanos);
        try {
            CallResult.of(RpcFrame.decode(new RpcFrame(1, response).encode()).message())
                    .pass(notices.counting((_, _) -> {}));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Test
    void aSlowFollowerGetsOneAfterItsLastResponse() {
        InvokeCallback first = notices.counting((_, _) -> events.add("first"));
        InvokeCallback second = notices.counting((_, _) -> events.add("second"));

        notices.send();
        notices.send();
        Stream.of(first, second).forEach(CallResult.of("stored")::pass);
        CallResult.of("stored").pass(notices.counting((_, _) -> events.add("third")));

        assertThat(events).containsExactly("first", "second", "notice", "third");
    }
}
