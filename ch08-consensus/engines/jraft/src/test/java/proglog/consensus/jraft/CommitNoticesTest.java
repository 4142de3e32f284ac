package proglog.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.rpc.InvokeCallback;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class CommitNoticesTest {

    private final List<String> events = new ArrayList<>();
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
    void aSlowFollowerGetsOneAfterItsLastResponse() {
        InvokeCallback first = notices.counting((_, _) -> events.add("first"));
        InvokeCallback second = notices.counting((_, _) -> events.add("second"));

        notices.send();
        notices.send();
        Stream.of(first, second).forEach(CallResult.answered("stored")::pass);
        CallResult.answered("stored").pass(notices.counting((_, _) -> events.add("third")));

        assertThat(events).containsExactly("first", "second", "notice", "third");
    }
}
