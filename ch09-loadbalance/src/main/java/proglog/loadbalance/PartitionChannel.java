package proglog.loadbalance;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.util.concurrent.TimeUnit;

/// Turns the calls for the default log into calls for a named one. It borrows the connections of
/// the cluster's channel, and does not close them. Thread-safe.
final class PartitionChannel extends ManagedChannel {

    private static final Metadata.Key<String> ENVELOPES =
            Metadata.Key.of("proglog-envelopes", Metadata.ASCII_STRING_MARSHALLER);

    private final PartitionPlaces places;
    private final boolean hasEnvelopes;
    private final boolean readsCommitted;
    private volatile boolean isShutdown; // only ever becomes true

    PartitionChannel(PartitionPlaces places, boolean hasEnvelopes, boolean readsCommitted) {
        this.readsCommitted = readsCommitted;
        this.places = places;
        this.hasEnvelopes = hasEnvelopes;
    }

    SeenOffsets seen() {
        return readsCommitted ? places.seen().ofCommitted() : places.seen();
    }

    @Override
    public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
        boolean isCommitted =
                readsCommitted
                        && RoutingRule.of(method.getFullMethodName()) == RoutingRule.FOLLOWER;
        Metadata naming =
                isCommitted
                        ? LogCalls.namingCommitted(places.name(), places.id())
                        : LogCalls.naming(places.name(), places.id());
        naming.put(ENVELOPES, String.valueOf(hasEnvelopes));
        return new PartitionCall<>(places, naming, method, options);
    }

    @Override
    public String authority() {
        return places.cluster().authority();
    }

    @Override
    public ManagedChannel shutdown() {
        isShutdown = true;
        return this;
    }

    @Override
    public ManagedChannel shutdownNow() {
        return shutdown();
    }

    @Override
    public boolean isShutdown() {
        return isShutdown;
    }

    @Override
    public boolean isTerminated() {
        return isShutdown;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        return isShutdown;
    }
}
