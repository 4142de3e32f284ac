package proglog.consensus.jraft.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.google.protobuf.Message;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import proglog.consensus.jraft.log.ReadActivity;

final class CommitNoticesTest {

    private static final int BURST = 1_000; // entries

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
        acknowledge(BURST);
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
        acknowledge(BURST);
        follower.read();
        acknowledge(1);

        notices.send();

        assertThat(events).containsExactly("notice");
    }

    // The response goes through its encoding on the wire.
    private void acknowledge(int entries) {
        for (int i = 0; i < entries; i++) {
            follower.applied(nanos);
        }
        nanos += TimeUnit.SECONDS.toNanos(1);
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
