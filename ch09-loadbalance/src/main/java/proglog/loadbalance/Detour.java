package proglog.loadbalance;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientStreamTracer;
import io.grpc.Context;
import io.grpc.LoadBalancer.Subchannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The servers that have failed one reader, so that its next call goes to another. Thread-safe,
/// because other threads pick the servers for the reader's calls.
///
/// The reader makes its calls in [#call]. [Attaching] hands the detour to the [DetourPicker].
final class Detour extends ClientStreamTracer.Factory {

    static final CallOptions.Key<Detour> OPTION = CallOptions.Key.create("proglog-detour");
    private static final Context.Key<Detour> CURRENT = Context.key("proglog-detour");

    private final boolean prefersLeader;
    private final Set<Subchannel> avoided = ConcurrentHashMap.newKeySet();
    private final AtomicLong receivedBytes = new AtomicLong();
    private volatile Optional<Subchannel> server = Optional.empty(); // of the last call
    private volatile boolean hasOthers; // written with the server

    Detour() {
        this(false);
    }

    /// @param prefersLeader whether a read of a partition tries its leader first, and not last
    Detour(boolean prefersLeader) {
        this.prefersLeader = prefersLeader;
    }

    /// Whether the current call has a detour that prefers the leader.
    static boolean prefersLeader() {
        Detour detour = CURRENT.get();
        return detour != null && detour.prefersLeader;
    }

    /// Returns the result of `calls`, which take this detour.
    <T> T call(Supplier<T> calls) {
        server = Optional.empty();
        hasOthers = false;
        Context with = Context.current().withValue(CURRENT, this);
        Context before = with.attach();
        try {
            return calls.get();
        } finally {
            with.detach(before);
        }
    }

    /// The server for a call: `usual`, unless that is avoided. Empty if the call should wait for
    /// one that is `connecting`. When all were tried, it begins again.
    Optional<Subchannel> choose(
            Subchannel usual, List<Subchannel> ready, List<Subchannel> connecting) {
        Optional<Subchannel> untried =
                Stream.concat(Stream.of(usual), ready.stream())
                        .filter(one -> !avoided.contains(one))
                        .findFirst();
        if (untried.isEmpty() && !avoided.containsAll(connecting)) {
            return Optional.empty();
        }
        if (untried.isEmpty()) {
            avoided.clear();
        }
        Subchannel chosen = untried.orElse(usual);
        server = Optional.of(chosen);
        hasOthers =
                Stream.concat(ready.stream(), connecting.stream())
                        .anyMatch(one -> !one.equals(chosen) && !avoided.contains(one));
        return server;
    }

    /// Whether the last call went to a server of a cluster.
    boolean hasServer() {
        return server.isPresent();
    }

    /// Whether there are servers that were not tried, besides that of the last call.
    boolean hasOthers() {
        return hasOthers;
    }

    /// The next calls avoid the server of the last call of `other`, which may be this one.
    void avoidServerOf(Detour other) {
        other.server.ifPresent(avoided::add);
    }

    /// Every server may be tried again.
    void clear() {
        avoided.clear();
    }

    /// The bytes that its calls have received, also of messages that are not complete yet.
    long receivedBytes() {
        return receivedBytes.get();
    }

    @Override
    public ClientStreamTracer newClientStreamTracer(
            ClientStreamTracer.StreamInfo info, Metadata headers) {
        return new ClientStreamTracer() {
            @Override
            public void inboundWireSize(long bytes) {
                receivedBytes.addAndGet(bytes);
            }
        };
    }

    /// Puts the current detour into the options of a call. Immutable.
    record Attaching() implements ClientInterceptor {

        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(
                MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            Detour detour = CURRENT.get();
            return next.newCall(
                    method,
                    detour == null
                            ? options
                            : options.withOption(OPTION, detour).withStreamTracerFactory(detour));
        }
    }
}
