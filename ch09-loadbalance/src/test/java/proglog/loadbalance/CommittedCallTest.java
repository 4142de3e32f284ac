package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class CommittedCallTest {

    @Test
    void aServerOfAnEarlierVersionFindsNoNameAndIsUnavailable() {
        assertThat(LogCalls.namingCommitted("orders", 0).keys())
                .containsExactly("proglog-read-committed");

        assertThatThrownBy(() ->
                        ClientCalls.futureUnaryCall(new CommittedCall<>(new Released()), "").get())
                .hasMessageContaining("UNAVAILABLE: the node runs an earlier version");
    }

    private static final class Released extends ClientCall<String, String> {

        @Override
        public void start(Listener<String> listener, Metadata headers) {
            listener.onClose(
                    Status.INVALID_ARGUMENT.withDescription(
                            "the call names no log in its metadata proglog-log"),
                    new Metadata());
        }

        @Override
        public void request(int messages) {}

        @Override
        public void cancel(@Nullable String message, @Nullable Throwable cause) {}

        @Override
        public void halfClose() {}

        @Override
        public void sendMessage(String message) {}
    }
}
