package proglog.consensus.jraft.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import proglog.Background;
import proglog.consensus.TestNode;

final class ControlBatchTest {

    private static ControlBatch.Item item(String group) {
        return new ControlBatch.Item(
                group, new RpcFrame(7, PingRequest.newBuilder().setSendTimestamp(1).build()));
    }

    @Test
    void anUrgentItemTakesTheLingeringOnesAlong() {
        CompletableFuture<ControlBatch> sent = new CompletableFuture<>();
        var sender = new ControlBatch.Sender(sent::complete);

        sender.add(item("a"), Duration.ofHours(1));
        sender.add(item("b"), Duration.ofHours(1));
        sender.add(item("c"), Duration.ZERO);

        assertThat(TestNode.get(sent).items()).containsExactly(item("a"), item("b"), item("c"));
    }

    @Test
    void decodesWhatItEncodesAndRejectsATruncatedItem() throws IOException {
        ControlBatch batch = new ControlBatch(List.of(item("a"), item("b")));
        byte[] bytes = ControlBatch.METHOD.streamRequest(batch).readAllBytes();

        assertThat(ControlBatch.METHOD.parseRequest(new ByteArrayInputStream(bytes)))
                .isEqualTo(batch);
        for (int length = 1; length < bytes.length / 2; length++) {
            InputStream truncated = new ByteArrayInputStream(bytes, 0, length);
            assertThatThrownBy(() -> ControlBatch.METHOD.parseRequest(truncated))
                    .isInstanceOf(UncheckedIOException.class);
        }
    }

    @Test
    void aLoneItemIsSentOnceAfterItsLinger() {
        List<ControlBatch> sent = new CopyOnWriteArrayList<>();
        var sender = new ControlBatch.Sender(sent::add);

        sender.add(item("a"), Duration.ofMillis(1));
        Background.until(() -> sent.size() == 1);
        sender.add(item("b"), Duration.ZERO);
        Background.until(() -> sent.size() == 2);

        assertThat(sent.getFirst().items()).containsExactly(item("a"));
        assertThat(sent.getLast().items()).containsExactly(item("b"));
    }

    @Test
    void rejectsAnItemWithAnEmptyFrame() {
        InputStream item = new ByteArrayInputStream(new byte[] {0, 1, 'a', 0, 0, 0, 0});

        assertThatThrownBy(() -> ControlBatch.METHOD.parseRequest(item))
                .hasRootCauseMessage("a frame of 0 bytes");
    }
}
