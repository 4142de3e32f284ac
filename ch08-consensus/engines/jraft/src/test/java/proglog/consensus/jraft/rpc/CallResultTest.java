package proglog.consensus.jraft.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;
import proglog.consensus.TestNode;

final class CallResultTest {

    @Test
    void onlyASuccessfulResponseToEntriesCountsAsStored() {
        var response = AppendEntriesResponse.newBuilder().setTerm(1);

        assertThat(CallResult.of(response.setSuccess(true).build()).isStored()).isTrue();
        assertThat(CallResult.of(response.setSuccess(false).build()).isStored()).isFalse();
        assertThat(CallResult.of(ErrorResponse.getDefaultInstance()).isStored()).isFalse();
        assertThat(CallResult.failed(new IOException("on purpose")).isStored()).isFalse();
    }

    @Test
    void aCallbackWhoseExecutorHasStoppedRunsOnAnotherThread() {
        CompletableFuture<Thread> called = new CompletableFuture<>();
        InvokeCallback callback =
                new InvokeCallback() {
                    @Override
                    public void complete(Object response, Throwable failure) {
                        called.complete(Thread.currentThread());
                    }

                    @Override
                    public Executor executor() {
                        return _ -> {
                            throw new RejectedExecutionException("on purpose");
                        };
                    }
                };

        CallResult.of("response").passOn(callback);

        assertThat(TestNode.get(called)).isNotSameAs(Thread.currentThread());
    }
}
