package proglog.grpc;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;

/// Parses a message without copying its byte strings: they share the array that the message was
/// read into, which never changes. gRPC's own marshaller copies each of them. Immutable.
///
/// @param standard gRPC's own marshaller, which writes the messages
/// @param parser of the messages
record ZeroCopyMarshaller<T>(Marshaller<T> standard, Parser<? extends T> parser)
        implements Marshaller<T> {

    /// A marshaller for the messages of `standard`; `standard` itself if it does not tell their
    /// type.
    @SuppressWarnings("unchecked") // a parser makes messages of its prototype's type
    static <T> Marshaller<T> of(Marshaller<T> standard) {
        return standard instanceof PrototypeMarshaller<T> typed
                        && typed.getMessagePrototype() instanceof MessageLite prototype
                ? new ZeroCopyMarshaller<>(standard, (Parser<T>) prototype.getParserForType())
                : standard;
    }

    @Override
    public InputStream stream(T message) {
        return standard.stream(message);
    }

    @Override
    public T parse(InputStream stream) {
        try {
            // Wrapped as immutable: protobuf copies from any other input, even with aliasing.
            CodedInputStream input = UnsafeByteOperations.unsafeWrap(bytes(stream)).newCodedInput();
            input.enableAliasing(true);
            T message = parser.parseFrom(input);
            input.checkLastTagWas(0);
            return message;
        } catch (InvalidProtocolBufferException failure) {
            throw Status.INTERNAL
                    .withDescription("the message cannot be read")
                    .withCause(failure)
                    .asRuntimeException();
        } catch (IOException failure) {
            throw Status.INTERNAL.withCause(failure).asRuntimeException();
        }
    }

    private static byte[] bytes(InputStream stream) throws IOException {
        if (!(stream instanceof KnownLength)) {
            return stream.readAllBytes(); // compressed, so its length is unknown
        }
        byte[] bytes = new byte[stream.available()];
        int read = stream.readNBytes(bytes, 0, bytes.length);
        if (read < bytes.length) {
            throw new IOException(
                    "a message of %s bytes ends after %s".formatted(bytes.length, read));
        }
        return bytes;
    }
}
