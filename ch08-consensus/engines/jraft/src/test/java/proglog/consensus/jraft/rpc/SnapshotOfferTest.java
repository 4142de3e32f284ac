package proglog.consensus.jraft.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;
import proglog.consensus.jraft.threads.Mailbox;

/// A download ends with the follower's final response to an offer. JRaft gets every response.
final class SnapshotOfferTest {

    private final FollowerProgress follower = new FollowerProgress();
    private final List<Object> responses = new ArrayList<>();
    private final Executor executor = new Mailbox(Runnable::run);
    private final InvokeCallback callback =
            new InvokeCallback() {
                @Override
                public void complete(Object result, Throwable failure) {
                    responses.add(result);
                }

                @Override
                public Executor executor() {
                    return executor;
                }
            };

    @Test
    void anInstallationEndsTheDownload() {
        assertThat(endsDownload(response(RaftError.SUCCESS))).isTrue();
    }

    @Test
    void aFailureEndsTheDownload() {
        assertThat(endsDownload(response(RaftError.EINTERNAL))).isTrue();
        assertThat(endsDownload(error(RaftError.EINTERNAL))).isTrue();
    }

    @Test
    void theDownloadGoesOnIfTheFollowerIsBusyOrARetryHasTakenOver() {
        for (RaftError code : List.of(RaftError.EBUSY, RaftError.EINTR)) {
            assertThat(endsDownload(response(code))).isFalse();
            assertThat(endsDownload(error(code))).isFalse();
        }
    }

    @Test
    void completesOnTheExecutorOfJRaftsCallback() {
        assertThat(offer().executor()).isSameAs(executor);
    }

    private SnapshotOffer offer() {
        return new SnapshotOffer(follower, follower.offered(5, 100, System.nanoTime()), callback);
    }

    @SuppressWarnings("NullAway") // JRaft passes null if the call has not failed
    private boolean endsDownload(Object response) {
        SnapshotOffer offer = offer();
        offer.complete(response, null);
        assertThat(responses).endsWith(response);
        return offer.download().isOver();
    }

    private static ErrorResponse error(RaftError code) {
        return ErrorResponse.newBuilder().setErrorCode(code.getNumber()).build();
    }

    private static InstallSnapshotResponse response(RaftError code) {
        return InstallSnapshotResponse.newBuilder()
                .setTerm(3)
                .setSuccess(code == RaftError.SUCCESS)
                .setErrorResponse(error(code))
                .build();
    }
}
