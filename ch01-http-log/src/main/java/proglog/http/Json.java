package proglog.http;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import proglog.Bytes;
import proglog.LogRecord;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.type.LogicalType;
import tools.jackson.databind.util.ByteBufferBackedInputStream;

/// Reads and writes the JSON bodies of requests and responses.
///
/// A value of the wrong type is rejected, never converted. Unknown fields are ignored, such as the
/// offset in a record that a client appends.
final class Json {

    /// The bodies have two levels, but unknown fields may have more.
    private static final int MAX_DEPTH = 8;

    private static final JsonMapper MAPPER =
            JsonMapper.builder(
                            JsonFactory.builder()
                                    .streamReadConstraints(
                                            StreamReadConstraints.builder()
                                                    .maxNestingDepth(MAX_DEPTH)
                                                    .maxNumberLength(20) // a long with its sign
                                                    .maxStringLength(
                                                            Integer.MAX_VALUE) // see HttpLimits
                                                    .build())
                                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                                    .build())
                    .enable(
                            DeserializationFeature.FAIL_ON_TRAILING_TOKENS,
                            DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
                            DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
                            DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
                    .disable(
                            DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                            DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                    .disable(
                            MapperFeature.ALLOW_COERCION_OF_SCALARS,
                            MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
                    .withCoercionConfig(
                            LogicalType.Textual,
                            text ->
                                    text.setCoercion(
                                                    CoercionInputShape.Integer, CoercionAction.Fail)
                                            .setCoercion(
                                                    CoercionInputShape.Float, CoercionAction.Fail)
                                            .setCoercion(
                                                    CoercionInputShape.Boolean,
                                                    CoercionAction.Fail))
                    .addModule(new SimpleModule().addDeserializer(Text.class, new TextReader()))
                    .build();

    private Json() {}

    private record AppendBody(ValueBody record) {}

    private record ValueBody(Text value) {}

    /// A string in a body. It may be large, so the parser only notes where it is, and does not copy
    /// it.
    ///
    /// @param quote the position of its opening quote; negative if the body is not in UTF-8
    /// @param copy its content, if the body is not in UTF-8
    private record Text(long quote, String copy) {

        /// Its content, one byte per character.
        byte[] bytes(Bytes body) {
            if (quote < 0) {
                return copy.getBytes(StandardCharsets.ISO_8859_1);
            }
            int begin = (int) quote + 1;
            int end = begin;
            boolean isPlain = true;
            for (; body.byteAt(end) != '"'; end++) {
                if (body.byteAt(end) == '\\') {
                    isPlain = false;
                    end++; // skip the escaped character: it may be a quote
                }
            }
            return isPlain
                    ? body.slice(begin, end - begin).toByteArray()
                    : MAPPER.readValue(
                                    body.slice(begin - 1, end - begin + 2).toByteArray(),
                                    String.class)
                            .getBytes(StandardCharsets.ISO_8859_1);
        }
    }

    private static final class TextReader extends ValueDeserializer<Text> {

        @Override
        public Text deserialize(JsonParser parser, DeserializationContext context) {
            if (!parser.hasToken(JsonToken.VALUE_STRING)) {
                return (Text) context.handleUnexpectedToken(Text.class, parser);
            }
            long quote = parser.currentTokenLocation().getByteOffset();
            return new Text(quote, quote < 0 ? parser.getString() : "");
        }
    }

    private record OffsetBody(long offset) {}

    private record ErrorBody(String error) {}

    /// The value in `{"record":{"value":"<base64>"}}`.
    static Bytes value(Bytes body) {
        Text base64 = read(body, AppendBody.class).record().value();
        try {
            return Bytes.wrap(Base64.getDecoder().decode(base64.bytes(body)));
        } catch (IllegalArgumentException _) {
            throw new RefusedException(400, "record.value is not base64");
        }
    }

    /// The offset in `{"offset":n}`.
    static long offset(Bytes body) {
        return read(body, OffsetBody.class).offset();
    }

    /// `{"offset":n}`.
    static Bytes offset(long offset) {
        return write(new OffsetBody(offset));
    }

    /// `{"record":{"value":"<base64>","offset":n}}`. Written without the mapper, which would copy a
    /// large value several times.
    static Bytes record(LogRecord found) {
        if (found.value().isNull()) {
            return Bytes.utf8("{\"record\":{\"value\":null,\"offset\":" + found.offset() + "}}");
        }
        byte[] before = "{\"record\":{\"value\":\"".getBytes(StandardCharsets.US_ASCII);
        byte[] value = Base64.getEncoder().encode(found.value().toByteArray());
        byte[] after =
                ("\",\"offset\":" + found.offset() + "}}").getBytes(StandardCharsets.US_ASCII);
        byte[] json = Arrays.copyOf(before, before.length + value.length + after.length);
        System.arraycopy(value, 0, json, before.length, value.length);
        System.arraycopy(after, 0, json, before.length + value.length, after.length);
        return Bytes.wrap(json);
    }

    /// `{"error":"…"}`.
    static Bytes error(String message) {
        return write(new ErrorBody(message));
    }

    private static Bytes write(Object body) {
        return Bytes.wrap(MAPPER.writeValueAsBytes(body));
    }

    private static <T> T read(Bytes body, Class<T> type) {
        if (body.isEmpty()) {
            throw new RefusedException(400, "the request has no body");
        }
        @Nullable T found;
        try {
            found = MAPPER.readValue(new ByteBufferBackedInputStream(body.asByteBuffer()), type);
        } catch (DatabindException mismatch) {
            throw new RefusedException(400, explain(mismatch));
        } catch (JacksonException _) {
            throw new RefusedException(
                    400,
                    "the body is malformed JSON, repeats a key, nests too deep or has too big a"
                            + " number");
        }
        if (found == null) {
            throw new RefusedException(400, "the body is not a JSON object");
        }
        return found;
    }

    // Jackson's messages contain names of our classes. The path only has names of known fields.
    private static String explain(DatabindException mismatch) {
        String path =
                mismatch.getPath().stream()
                        .map(JacksonException.Reference::getPropertyName)
                        .collect(Collectors.joining("."));
        return path.isEmpty()
                ? "the body is not the JSON object expected"
                : path + " is missing or not of the expected type";
    }
}
