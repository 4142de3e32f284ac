package proglog.bench.rpc;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import java.io.IOException;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import proglog.v1.ConsumeRequest;
import proglog.v1.ConsumeResponse;
import proglog.v1.LogGrpc;

/// ConsumeStreams whose client accepts one response each. For one thread only.
final class WaitingStreams implements AutoCloseable {

    private static final int TIMEOUT_SECONDS = 30;

    private final List<ManagedChannel> channels = new ArrayList<>();

    private WaitingStreams() {}

    /// Opens `streams` streams on each of `connections` connections, and waits until each has a
    /// response.
    static WaitingStreams open(
            SocketAddress server, int connections, int streams, ConsumeRequest request)
            throws IOException, InterruptedException {
        WaitingStreams all = new WaitingStreams();
        CountDownLatch waiting = new CountDownLatch(connections * streams);
        for (int i = 0; i < connections; i++) {
            ManagedChannel channel = Channels.plain(server);
            all.channels.add(channel);
            for (int j = 0; j < streams; j++) {
                start(channel, request, waiting);
            }
        }
        if (!waiting.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            all.close();
            throw new IOException("%s streams got no response".formatted(waiting.getCount()));
        }
        return all;
    }

    private static void start(
            ManagedChannel channel, ConsumeRequest request, CountDownLatch waiting) {
        ClientCall<ConsumeRequest, ConsumeResponse> call =
                channel.newCall(LogGrpc.getConsumeStreamMethod(), CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(ConsumeResponse response) {
                        waiting.countDown();
                    }
                },
                new Metadata());
        call.request(1);
        call.sendMessage(request);
        call.halfClose();
    }

    @Override
    public void close() throws InterruptedException {
        for (ManagedChannel channel : channels) {
            Channels.close(channel);
        }
    }
}
