package proglog.loadbalance;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.util.concurrent.TimeUnit;
import proglog.logs.v1.LogsGrpc;

/// Turns the calls for the default log into calls for a named one. It borrows the connections of
/// the cluster's channel, and does not close them. For many threads.
final class NamedChannel extends ManagedChannel {

    private static final Metadata.Key<String> ENVELOPES =
            Metadata.Key.of("proglog-envelopes", Metadata.ASCII_STRING_MARSHALLER);

    private final LogPlaces places;
    private final boolean hasEnvelopes;
    private volatile boolean isShutdown; // only ever becomes true

    NamedChannel(LogPlaces places, boolean hasEnvelopes) {
        this.places = places;
        this.hasEnvelopes = hasEnvelopes;
    }

    @Override
    public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
        boolean isRead = RoutingRule.of(method.getFullMethodName()) == RoutingRule.FOLLOWER;
        String name = LogsGrpc.SERVICE_NAME + "/" + method.getBareMethodName();
        ClientCall<Q, A> call =
                places.cluster()
                        .newCall(
                                method.toBuilder().setFullMethodName(name).build(),
                                options.withOption(LogPlaces.PREFERRED, places.addresses(!isRead)));
        return new SimpleForwardingClientCall<>(call) {

            @Override
            public void start(Listener<A> listener, Metadata headers) {
                headers.merge(LogCalls.naming(places.name(), places.id()));
                headers.put(ENVELOPES, String.valueOf(hasEnvelopes));
                super.start(listener, headers);
            }

            @Override
            public void sendMessage(Q request) {
                super.sendMessage(request);
                places.refresh();
            }
        };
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
