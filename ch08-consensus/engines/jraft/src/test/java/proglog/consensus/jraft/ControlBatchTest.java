package proglog.consensus.jraft;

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
import org.junit.jupiter.api.Test;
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
}
