package proglog.cli.remote;

import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import proglog.Bytes;
import proglog.loadbalance.Message;
import proglog.text.VisibleText;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Reads the lines that `consume -J` prints. An unknown field is an error, so that a misspelt one
/// cannot drop a key or turn a record into a tombstone.
final class JsonMessages {

    private static final JsonMapper MAPPER =
            JsonMapper.builder(
                            JsonFactory.builder()
                                    .streamReadConstraints(
                                            StreamReadConstraints.builder()
                                                    .maxStringLength(32 << 20)
                                                    .build())
                                    .build())
                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .build();

    // A copy gets an offset of its own.
    private static final List<String> RECORD_FIELDS =
            List.of(
                    "key",
                    "keyBase64",
                    "headers",
                    "text",
                    "base64",
                    "partition",
                    "timestamp",
                    "offset",
                    "appendedAt");
    private static final List<String> HEADER_FIELDS = List.of("name", "text", "base64");

    private static final String ARRAY_ADVICE =
            "write each element of the array on a line, as jq -c '.[]' does";

    private JsonMessages() {}

    /// The record in `line`; empty if the line is blank. Throws an `IllegalArgumentException` if it
    /// is invalid.
    static Optional<InputRecord> parse(Bytes line) {
        String text = decode(line);
        if (text.isBlank()) {
            return Optional.empty();
        }
        JsonNode record = tree(text);
        if (record.isArray()) {
            throw new IllegalArgumentException("a record must be a JSON object; " + ARRAY_ADVICE);
        }
        requireFields(record, "a record", RECORD_FIELDS);
        Message message =
                new Message(
                        bytes(record, "key", "keyBase64"),
                        headers(record.path("headers")),
                        value(record, "a record"));
        return Optional.of(new InputRecord(message, partition(record), timestampMillis(record)));
    }

    private static OptionalInt partition(JsonNode record) {
        if (!record.hasNonNull("partition")) {
            return OptionalInt.empty();
        }
        JsonNode number = record.path("partition");
        if (!number.isInt() || number.intValue() < 0) {
            throw new IllegalArgumentException("\"partition\" must be a whole number from 0 on");
        }
        return OptionalInt.of(number.intValue());
    }

    // Kafka's consumers see the time of the append if the producer has given no timestamp.
    private static OptionalLong timestampMillis(JsonNode record) {
        if (record.hasNonNull("timestamp")) {
            JsonNode number = record.path("timestamp");
            if (!number.isInt() && !number.isLong()) {
                throw new IllegalArgumentException(
                        "\"timestamp\" must be a whole number of milliseconds since 1970");
            }
            return OptionalLong.of(number.longValue());
        }
        if (!record.hasNonNull("appendedAt")) {
            return OptionalLong.empty();
        }
        try {
            return OptionalLong.of(Instant.parse(string(record, "appendedAt")).toEpochMilli());
        } catch (DateTimeParseException | ArithmeticException malformed) {
            throw new IllegalArgumentException(
                    "\"appendedAt\" must be a time such as 2026-11-20T08:30:00Z", malformed);
        }
    }

    // Any line may begin with a byte-order mark, because the input may be several joined files.
    private static String decode(Bytes line) {
        try {
            String text =
                    StandardCharsets.UTF_8.newDecoder().decode(line.asByteBuffer()).toString();
            return text.startsWith("\uFEFF") ? text.substring(1) : text;
        } catch (CharacterCodingException malformed) {
            throw new IllegalArgumentException(
                    "the text is not valid UTF-8; save the input as UTF-8", malformed);
        }
    }

    private static JsonNode tree(String text) {
        try {
            return MAPPER.readTree(text);
        } catch (JacksonException malformed) {
            String advice = "write one object on each line, as jq -c does";
            if (text.strip().startsWith("[") && !text.contains("\0")) {
                advice = ARRAY_ADVICE;
            } else if (text.contains("\0")) {
                advice = "if the input is in UTF-16, save it as UTF-8";
            } else if (text.strip().contains("\r")) {
                advice = "if the lines end in \\r alone, add -D '\\r'";
            }
            String reason = malformed.getOriginalMessage().split(" \\(|:", 2)[0];
            throw new IllegalArgumentException(
                    "invalid JSON (%s); %s".formatted(VisibleText.brief(reason), advice),
                    malformed);
        }
    }

    private static void requireFields(JsonNode object, String what, List<String> known) {
        if (!object.isObject()) {
            throw new IllegalArgumentException(
                    what + " must be a JSON object, as consume -J prints it");
        }
        for (String field : object.propertyNames()) {
            if (!known.contains(field)) {
                throw new IllegalArgumentException(
                        "%s has no field \"%s\"; consume -J prints the fields %s"
                                .formatted(
                                        what, VisibleText.brief(field), String.join(", ", known)));
            }
        }
    }

    private static List<Map.Entry<String, Bytes>> headers(JsonNode array) {
        if (!array.isArray() && !array.isMissingNode() && !array.isNull()) {
            throw new IllegalArgumentException(
                    "\"headers\" must be an array such as [{\"name\":\"a\",\"text\":\"b\"}]");
        }
        List<Map.Entry<String, Bytes>> headers = new ArrayList<>();
        for (JsonNode header : array) {
            requireFields(header, "a header", HEADER_FIELDS);
            headers.add(Map.entry(string(header, "name"), value(header, "a header")));
        }
        return headers;
    }

    private static Bytes value(JsonNode object, String what) {
        if (!object.has("text") && !object.has("base64")) {
            throw new IllegalArgumentException(
                    what + " needs \"text\" or \"base64\"; a null value is \"text\":null");
        }
        return bytes(object, "text", "base64").orElse(Bytes.NULL);
    }

    private static Optional<Bytes> bytes(JsonNode object, String asText, String asBase64) {
        if (!object.hasNonNull(asBase64)) {
            return object.hasNonNull(asText)
                    ? Optional.of(Bytes.utf8(string(object, asText)))
                    : Optional.empty();
        }
        if (object.hasNonNull(asText)) {
            throw new IllegalArgumentException(
                    "use either \"%s\" or \"%s\"".formatted(asText, asBase64));
        }
        String encoded = string(object, asBase64);
        try {
            return Optional.of(Bytes.wrap(Base64.getDecoder().decode(encoded)));
        } catch (IllegalArgumentException malformed) {
            throw new IllegalArgumentException(
                    "\"%s\" is not valid base64".formatted(asBase64), malformed);
        }
    }

    private static String string(JsonNode object, String field) {
        if (!object.path(field).isString()) {
            throw new IllegalArgumentException("\"%s\" must be a string".formatted(field));
        }
        String text = object.path(field).stringValue();
        if (text.codePoints().anyMatch(c -> Character.getType(c) == Character.SURROGATE)) {
            throw new IllegalArgumentException(
                    "\"%s\" has an unpaired surrogate, which UTF-8 cannot encode".formatted(field));
        }
        return text;
    }
}
