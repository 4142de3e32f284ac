package mylog.security;

import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusException;
import java.util.HashSet;
import java.util.Scanner;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.style.BCStyle;

/// Another design: a set of names for each action, a switch, and Bouncy Castle's parser of names.
public final class AccessList implements ServerInterceptor {

    private final Set<String> producers = new HashSet<>();
    private final Set<String> consumers = new HashSet<>();

    public static AccessList parse(String text) {
        AccessList list = new AccessList();
        text.lines().filter(line -> !line.isBlank()).map(Scanner::new).forEach(list::add);
        return list;
    }

    private void add(Scanner words) {
        String name = words.next();
        words.forEachRemaining(action -> {
            switch (action) {
                case "produce" -> producers.add(name);
                case "consume" -> consumers.add(name);
                default -> throw new IllegalArgumentException(name + " cannot " + action);
            }
        });
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        try {
            String name = name(call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION));
            if (allows(name, call.getMethodDescriptor().getFullMethodName())) {
                return next.startCall(call, headers);
            }
            call.close(Status.PERMISSION_DENIED, new Metadata());
        } catch (StatusException unknown) {
            call.close(unknown.getStatus(), new Metadata());
        }
        return new ServerCall.Listener<>() {};
    }

    private boolean allows(String name, String method) {
        return switch (method) {
            case "log.v1.Log/Produce", "log.v1.Log/ProduceStream" -> producers.contains(name);
            case "log.v1.Log/Consume", "log.v1.Log/ConsumeStream", "log.v1.Log/GetOffsets" ->
                    consumers.contains(name);
            case "log.v1.Log/GetServers" -> producers.contains(name) || consumers.contains(name);
            default -> false;
        };
    }

    private static String name(SSLSession session) throws StatusException {
        if (session == null) {
            throw Status.UNAUTHENTICATED.asException();
        }
        try {
            var names =
                    Stream.of(new X500Name(session.getPeerPrincipal().getName()).getRDNs())
                            .flatMap(part -> Stream.of(part.getTypesAndValues()))
                            .filter(attribute -> attribute.getType().equals(BCStyle.CN))
                            .toList();
            if (names.size() != 1) {
                throw Status.UNAUTHENTICATED.asException();
            }
            return names.getFirst().getValue().toString();
        } catch (SSLPeerUnverifiedException _) {
            throw Status.UNAUTHENTICATED.asException();
        }
    }
}
