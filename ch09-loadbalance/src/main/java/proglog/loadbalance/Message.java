package proglog.loadbalance;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import proglog.Bytes;
import proglog.logs.v1.Envelope;
import proglog.logs.v1.Header;

/// What a record of a [NamedLog] holds. Immutable.
///
/// @param key says what the record is about, such as the number of an order
/// @param headers their names and values, in order; a name may repeat
/// @param value may be empty, or [Bytes#NULL] for a null value, which Kafka calls a tombstone. The
///   value of a header may be that, too
public record Message(Optional<Bytes> key, List<Map.Entry<String, Bytes>> headers, Bytes value) {

    private static final int VALUE = tag(Envelope.VALUE_FIELD_NUMBER);
    private static final int KEY = tag(Envelope.KEY_FIELD_NUMBER);
    private static final int HEADER = tag(Envelope.HEADERS_FIELD_NUMBER);
    private static final int TIMESTAMP = Envelope.TIMESTAMP_MILLIS_FIELD_NUMBER << 3; // a varint

    /// Copies the headers. A null key is no key.
    public Message {
        headers = List.copyOf(headers);
        key = key.filter(bytes -> !bytes.isNull());
    }

    /// A message without a key and headers.
    public static Message of(Bytes value) {
        return new Message(Optional.empty(), List.of(), value);
    }

    /// The same with a text, in UTF-8.
    public static Message of(String value) {
        return of(Bytes.utf8(value));
    }

    /// This message with a key.
    public Message withKey(Bytes key) {
        return new Message(Optional.of(key), headers, value);
    }

    /// The same with a text, in UTF-8.
    public Message withKey(String key) {
        return withKey(Bytes.utf8(key));
    }

    /// This message with one more header.
    public Message withHeader(String name, Bytes headerValue) {
        List<Map.Entry<String, Bytes>> more = new ArrayList<>(headers);
        more.add(Map.entry(name, headerValue));
        return new Message(key, more, value);
    }

    /// The same with a text, in UTF-8.
    public Message withHeader(String name, String headerValue) {
        return withHeader(name, Bytes.utf8(headerValue));
    }

    /// The value of the last header called `name`.
    public Optional<Bytes> header(String name) {
        return headers.reversed().stream()
                .filter(header -> header.getKey().equals(name))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    /// Whether `other` has the same key, headers and value. A null value differs from an empty one.
    @Override
    public boolean equals(Object other) {
        return other instanceof Message that
                && key.equals(that.key)
                && headers.equals(that.headers)
                && value.equals(that.value)
                && value.isNull() == that.value.isNull()
                && nullHeaders().equals(that.nullHeaders());
    }

    private List<Boolean> nullHeaders() {
        return headers.stream().map(header -> header.getValue().isNull()).toList();
    }

    @Override
    public int hashCode() {
        return Objects.hash(key, headers, value);
    }

    /// This message as a serialized `logs.v1.Envelope`.
    public Bytes toEnvelope() {
        return toEnvelope(OptionalLong.empty());
    }

    /// The same with the timestamp that Kafka's consumers see in place of the time of the append.
    public Bytes toEnvelope(OptionalLong timestampMillis) {
        Envelope.Builder builder = Envelope.newBuilder();
        timestampMillis.ifPresent(builder::setTimestampMillis);
        if (!value.isNull()) {
            builder.setValue(value.shareWith(UnsafeByteOperations::unsafeWrap));
        }
        key.ifPresent(bytes -> builder.setKey(bytes.shareWith(UnsafeByteOperations::unsafeWrap)));
        for (Map.Entry<String, Bytes> header : headers) {
            Header.Builder added = builder.addHeadersBuilder().setName(header.getKey());
            if (!header.getValue().isNull()) {
                added.setValue(header.getValue().shareWith(UnsafeByteOperations::unsafeWrap));
            }
        }
        return Bytes.wrap(builder.build().toByteArray());
    }

    /// Reads a serialized `logs.v1.Envelope`, or throws an `IllegalArgumentException`. The key and
    /// the value share its array, which the generated parser could not give back without a copy.
    public static Message ofEnvelope(Bytes envelope) {
        CodedInputStream in = envelope.shareWith(CodedInputStream::newInstance);
        Optional<Bytes> key = Optional.empty();
        List<Map.Entry<String, Bytes>> headers = new ArrayList<>();
        Bytes value = Bytes.NULL;
        try {
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                if (tag == VALUE) {
                    value = field(in, envelope);
                } else if (tag == KEY) {
                    key = Optional.of(field(in, envelope));
                } else if (tag == HEADER) {
                    Header header = Header.parseFrom(field(in, envelope).asByteBuffer());
                    headers.add(
                            Map.entry(
                                    header.getName(),
                                    header.hasValue()
                                            ? Bytes.wrap(header.getValue().toByteArray())
                                            : Bytes.NULL));
                } else if (!in.skipField(tag)) {
                    throw new IOException("it ends a group that has not begun");
                }
            }
        } catch (IOException malformed) {
            throw notAnEnvelope(malformed);
        }
        return new Message(key, headers, value);
    }

    /// The timestamp that a producer has put into `envelope`, in milliseconds since 1970.
    public static OptionalLong timestampMillis(Bytes envelope) {
        CodedInputStream in = envelope.shareWith(CodedInputStream::newInstance);
        OptionalLong found = OptionalLong.empty();
        try {
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                if (tag == TIMESTAMP) {
                    found = OptionalLong.of(in.readInt64());
                } else {
                    in.skipField(tag);
                }
            }
        } catch (IOException malformed) {
            throw notAnEnvelope(malformed);
        }
        return found;
    }

    private static IllegalArgumentException notAnEnvelope(IOException malformed) {
        return new IllegalArgumentException(
                "a value is not an envelope: " + malformed.getMessage());
    }

    private static Bytes field(CodedInputStream in, Bytes envelope) throws IOException {
        int length = in.readRawVarint32();
        in.skipRawBytes(length);
        return envelope.slice(in.getTotalBytesRead() - length, length);
    }

    private static int tag(int field) {
        return field << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;
    }
}
