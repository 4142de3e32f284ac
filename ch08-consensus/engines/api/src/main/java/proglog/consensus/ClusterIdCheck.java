package proglog.consensus;

import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.text.VisibleText;

/// Rejects all calls from nodes of other clusters. Thread-safe.
final class ClusterIdCheck implements ServerInterceptor {

    static final Metadata.Key<String> KEY =
            Metadata.Key.of("proglog-cluster-id", Metadata.ASCII_STRING_MARSHALLER);

    private static final Logger logger = LoggerFactory.getLogger(ClusterIdCheck.class);
    private static final int MAX_LOGGED = 1_000;

    private final Supplier<String> qualifiedId;
    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    ClusterIdCheck(Supplier<String> qualifiedId) {
        this.qualifiedId = qualifiedId;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        String clusterId = qualifiedId.get();
        String id = Objects.requireNonNullElse(headers.get(KEY), "");
        if (id.equals(clusterId)) {
            return next.startCall(call, headers);
        }
        String reason =
                "the call is for cluster '%s', this is '%s'"
                        .formatted(VisibleText.brief(id), clusterId);
        logOnce("rejected %s: %s".formatted(caller(call), reason));
        Metadata trailers = new Metadata();
        trailers.put(KEY, clusterId); // tells the caller that no service has rejected the call
        call.close(Status.FAILED_PRECONDITION.withDescription(reason), trailers);
        return new ServerCall.Listener<>() {};
    }

    private void logOnce(String line) {
        if (logged.size() < MAX_LOGGED && logged.add(line)) {
            logger.warn(line);
        }
    }

    // Omits the port, which differs for each connection.
    private static String caller(ServerCall<?, ?> call) {
        return call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)
                        instanceof InetSocketAddress address
                ? address.getAddress().getHostAddress()
                : "a caller without an address";
    }
}
