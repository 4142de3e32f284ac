package proglog.cli.remote;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import proglog.grpc.cli.WaitNotice;

/// Counts the bytes of a backup as they arrive. Thread-safe.
final class BackupProgress extends ClientStreamTracer.Factory implements ClientInterceptor {

    private final AtomicLong received = new AtomicLong();

    private BackupProgress() {}

    /// `channel`, whose progress the command's notices show from now on.
    static Channel shownFor(Channel channel) {
        BackupProgress progress = new BackupProgress();
        ClusterDiagnosis diagnosis = new ClusterDiagnosis(channel, Optional.empty());
        WaitNotice.waitFor("the backup");
        WaitNotice.explainBy(deadline ->
                progress.received.get() == 0
                        ? diagnosis.find(deadline)
                        : "%s KiB have arrived".formatted(progress.received.get() / 1024));
        return ClientInterceptors.intercept(channel, progress);
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(
            MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return next.newCall(method, options.withStreamTracerFactory(this));
    }

    @Override
    public ClientStreamTracer newClientStreamTracer(
            ClientStreamTracer.StreamInfo info, Metadata headers) {
        return new ClientStreamTracer() {
            @Override
            public void inboundWireSize(long bytes) {
                received.addAndGet(bytes);
            }
        };
    }
}
