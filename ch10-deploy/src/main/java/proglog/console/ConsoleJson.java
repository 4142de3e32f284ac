package proglog.console;

import java.util.Optional;
import proglog.Bytes;
import proglog.http.Request;
import proglog.http.Response;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The JSON that the page receives and sends.
final class ConsoleJson {

    private static final JsonMapper MAPPER =
            JsonMapper.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();

    private ConsoleJson() {}

    /// `value` as JSON on one line.
    static String text(Object value) {
        return MAPPER.writeValueAsString(value);
    }

    /// `value` as a response.
    static Response response(Object value) {
        return Response.json(200, Bytes.utf8(text(value)));
    }

    /// Whether the body of `request` is declared as JSON, which no HTML form can do.
    static boolean isSentBy(Request request) {
        return request.header("content-type").matches("application/json(;.*)?");
    }

    /// The response to a body of another type.
    static Response unsupportedType() {
        return Response.error(415, "the content type must be application/json");
    }

    /// The JSON object in `body`; empty if it is not one.
    static Optional<JsonNode> object(Bytes body) {
        try {
            return Optional.of(MAPPER.readTree(body.toByteArray())).filter(JsonNode::isObject);
        } catch (JacksonException _) {
            return Optional.empty();
        }
    }
}
