package proglog.consensus.jraft.rpc;

import com.alipay.sofa.jraft.rpc.RpcRequests;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import proglog.consensus.PeerLink;

/// A Raft message on the wire, and the id of its call. Immutable.
///
///     | id: 8 bytes | length of name: 1 byte | name: ASCII | message: protobuf |
///
/// Only Raft's own messages can be decoded. JRaft's messages for administration are rejected.
record RpcFrame(long id, Message message) {

    private static final int NAME_AT = Long.BYTES + 1;

    private static final Map<String, Message> KNOWN =
            Stream.<Message>of(
                            RpcRequests.PingRequest.getDefaultInstance(),
                            RpcRequests.ErrorResponse.getDefaultInstance(),
                            RpcRequests.RequestVoteRequest.getDefaultInstance(),
                            RpcRequests.RequestVoteResponse.getDefaultInstance(),
                            RpcRequests.AppendEntriesRequest.getDefaultInstance(),
                            RpcRequests.AppendEntriesResponse.getDefaultInstance(),
                            RpcRequests.ReadIndexRequest.getDefaultInstance(),
                            RpcRequests.ReadIndexResponse.getDefaultInstance(),
                            RpcRequests.TimeoutNowRequest.getDefaultInstance(),
                            RpcRequests.TimeoutNowResponse.getDefaultInstance(),
                            RpcRequests.InstallSnapshotRequest.getDefaultInstance(),
                            RpcRequests.InstallSnapshotResponse.getDefaultInstance(),
                            RpcRequests.GetFileRequest.getDefaultInstance(),
                            RpcRequests.GetFileResponse.getDefaultInstance())
                    .collect(Collectors.toUnmodifiableMap(RpcFrame::name, Function.identity()));

    /// The stream for entries.
    static final MethodDescriptor<RpcFrame, RpcFrame> APPEND = method("Append");

    /// The stream for everything else: heartbeats and votes must not wait behind entries.
    static final MethodDescriptor<RpcFrame, RpcFrame> CONTROL = method("Control");

    private static MethodDescriptor<RpcFrame, RpcFrame> method(String name) {
        return MethodDescriptor.<RpcFrame, RpcFrame>newBuilder()
                .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                .setFullMethodName(
                        MethodDescriptor.generateFullMethodName("proglog.consensus.Raft", name))
                .setRequestMarshaller(new Marshaller())
                .setResponseMarshaller(new Marshaller())
                .build();
    }

    /// Whether `message` is an AppendEntries request with entries, or a probe for the next index. A
    /// heartbeat is neither.
    static boolean isAppend(Message message) {
        return hasEntries(message)
                || (message instanceof RpcRequests.AppendEntriesRequest request
                        && request.hasData());
    }

    /// Whether `message` is an AppendEntries request with entries.
    static boolean hasEntries(Message message) {
        return message instanceof RpcRequests.AppendEntriesRequest request
                && request.getEntriesCount() > 0;
    }

    /// Whether `message` is a request that a control stream carries: no entries and no snapshot.
    static boolean isControl(Message message) {
        return !isAppend(message)
                && !(message instanceof RpcRequests.InstallSnapshotRequest)
                && !(message instanceof RpcRequests.GetFileRequest);
    }

    /// The name of the message's type.
    String name() {
        return name(message);
    }

    private static String name(Message message) {
        return message.getDescriptorForType().getName();
    }

    /// The encoded size in bytes.
    int size() {
        return NAME_AT + name().length() + message.getSerializedSize();
    }

    byte[] encode() {
        byte[] bytes = new byte[size()];
        int begin = writeName(bytes);
        try {
            message.writeTo(CodedOutputStream.newInstance(bytes, begin, bytes.length - begin));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible); // the size is known
        }
        return bytes;
    }

    /// This frame for a link, with the bytes of entries apart and uncopied.
    PeerLink.Frame forLink(String group) {
        if (message instanceof RpcRequests.AppendEntriesRequest request) {
            byte[] head = new RpcFrame(id, request.toBuilder().clearData().build()).encode();
            return new PeerLink.Frame(
                    group, ByteBuffer.wrap(head), request.getData().asReadOnlyByteBuffer());
        }
        return new PeerLink.Frame(group, ByteBuffer.wrap(encode()), ByteBuffer.allocate(0));
    }

    /// What [#forLink] was called on. The bytes of its entries are those of `frame`.
    static RpcFrame of(PeerLink.Frame frame) throws IOException {
        byte[] head = new byte[frame.head().remaining()];
        frame.head().duplicate().get(head);
        RpcFrame decoded = decode(head);
        return decoded.message instanceof RpcRequests.AppendEntriesRequest request
                ? new RpcFrame(
                        decoded.id,
                        request.toBuilder()
                                .setData(UnsafeByteOperations.unsafeWrap(frame.data()))
                                .build())
                : decoded;
    }

    void writeTo(OutputStream target) throws IOException {
        byte[] head = new byte[NAME_AT + name().length()];
        writeName(head);
        target.write(head);
        message.writeTo(target);
    }

    // With the id before it; returns where the message begins.
    private int writeName(byte[] target) {
        byte[] name = name().getBytes(StandardCharsets.US_ASCII);
        return ByteBuffer.wrap(target).putLong(id).put((byte) name.length).put(name).position();
    }

    static RpcFrame decode(byte[] bytes) throws IOException {
        if (bytes.length < NAME_AT
                || bytes.length < NAME_AT + Byte.toUnsignedInt(bytes[Long.BYTES])) {
            throw new IOException("a frame of %s bytes".formatted(bytes.length));
        }
        int length = Byte.toUnsignedInt(bytes[Long.BYTES]);
        String name = new String(bytes, NAME_AT, length, StandardCharsets.US_ASCII);
        Message known = KNOWN.get(name);
        if (known == null) {
            throw new IOException("a message of an unknown kind");
        }
        int begin = NAME_AT + length;
        CodedInputStream input =
                UnsafeByteOperations.unsafeWrap(bytes, begin, bytes.length - begin).newCodedInput();
        input.enableAliasing(true); // entries are not copied out of `bytes`, which never change
        return new RpcFrame(
                ByteBuffer.wrap(bytes).getLong(), known.getParserForType().parseFrom(input));
    }

    private static final class Marshaller implements MethodDescriptor.Marshaller<RpcFrame> {

        @Override
        public InputStream stream(RpcFrame frame) {
            return new RpcFrameStream(frame);
        }

        @Override
        public RpcFrame parse(InputStream stream) {
            try {
                return decode(bytes(stream));
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }

        // One read, if the length is known.
        private static byte[] bytes(InputStream stream) throws IOException {
            if (!(stream instanceof KnownLength)) {
                return stream.readAllBytes();
            }
            byte[] bytes = new byte[stream.available()];
            return stream.readNBytes(bytes, 0, bytes.length) == bytes.length
                    ? bytes
                    : new byte[0]; // decode rejects it
        }
    }
}
