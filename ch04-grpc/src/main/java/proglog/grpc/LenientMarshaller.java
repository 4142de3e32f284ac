package proglog.grpc;

import io.grpc.HandlerRegistry;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Parses requests, and returns an [Unreadable] for one that is malformed, badly compressed, or too
/// large when decompressed. [FailureTranslation] ends the call with its status.
///
/// If a marshaller throws, gRPC answers `UNKNOWN` and logs a stack trace each time, by which any
/// client could fill the disk. Immutable.
///
/// @param messages parses the readable requests
record LenientMarshaller(MethodDescriptor.Marshaller<?> messages)
        implements MethodDescriptor.Marshaller<Object> {

    /// Takes the place of a request that cannot be parsed.
    record Unreadable(Status status) {}

    /// `service` with lenient marshallers for its requests.
    static ServerServiceDefinition in(ServerServiceDefinition service) {
        ServiceDescriptor.Builder descriptor =
                ServiceDescriptor.newBuilder(service.getServiceDescriptor().getName())
                        .setSchemaDescriptor(service.getServiceDescriptor().getSchemaDescriptor());
        List<ServerMethodDefinition<?, ?>> methods = new ArrayList<>();
        for (ServerMethodDefinition<?, ?> method : service.getMethods()) {
            ServerMethodDefinition<?, ?> lenient = in(method);
            methods.add(lenient);
            descriptor.addMethod(lenient.getMethodDescriptor());
        }
        var definition = ServerServiceDefinition.builder(descriptor.build());
        methods.forEach(definition::addMethod);
        return definition.build();
    }

    /// The same for methods that are looked up for each call.
    static HandlerRegistry in(HandlerRegistry methods) {
        return new HandlerRegistry() {
            @Override
            public @Nullable ServerMethodDefinition<?, ?> lookupMethod(
                    String name, @Nullable String authority) {
                ServerMethodDefinition<?, ?> found = methods.lookupMethod(name, authority);
                return found == null ? null : in(found);
            }
        };
    }

    // Between the marshaller and FailureTranslation stand interceptors only, and they know no
    // types.
    @SuppressWarnings("unchecked")
    private static <Q, A> ServerMethodDefinition<Object, A> in(
            ServerMethodDefinition<Q, A> method) {
        MethodDescriptor<Q, A> descriptor = method.getMethodDescriptor();
        return ServerMethodDefinition.create(
                descriptor.toBuilder(
                                new LenientMarshaller(
                                        ZeroCopyMarshaller.of(descriptor.getRequestMarshaller())),
                                descriptor.getResponseMarshaller())
                        .build(),
                (ServerCallHandler<Object, A>) method.getServerCallHandler());
    }

    @Override
    public InputStream stream(Object message) {
        throw new UnsupportedOperationException("a server sends no requests");
    }

    @Override
    public Object parse(InputStream bytes) {
        try {
            return messages.parse(bytes);
        } catch (RuntimeException failure) { // of many types, also when decompression fails
            return new Unreadable(status(failure));
        }
    }

    private static Status status(RuntimeException failure) {
        return failure instanceof StatusRuntimeException known
                        && known.getStatus().getCode() == Status.Code.RESOURCE_EXHAUSTED
                ? known.getStatus().withCause(null)
                : Status.INVALID_ARGUMENT.withDescription("the request cannot be read");
    }
}
