package proglog.http;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import proglog.Bytes;

/// An HTTP response.
///
/// @param status the status code
/// @param headers the headers; the server adds `Content-Length` and `Connection`
/// @param body may be empty
/// @param stream replaces `body`, if the body is produced while it is sent
public record Response(
        int status, Map<String, String> headers, Bytes body, Optional<BodyStream> stream) {

    /// A response with a complete body.
    public Response(int status, Map<String, String> headers, Bytes body) {
        this(status, headers, body, Optional.empty());
    }

    /// A response whose body is produced while it is sent.
    public static Response stream(String contentType, BodyStream stream) {
        return new Response(
                200, Map.of("content-type", contentType), Bytes.EMPTY, Optional.of(stream));
    }

    /// A response in JSON.
    public static Response json(int status, Bytes body) {
        return new Response(status, Map.of("content-type", "application/json"), body);
    }

    /// The response to a request that failed: `{"error":"…"}`.
    ///
    /// `message` is sent to the client, so it must not contain internal details such as file names.
    public static Response error(int status, String message) {
        return json(status, Json.error(message));
    }

    /// A response without a body.
    public static Response empty(int status) {
        return new Response(status, Map.of(), Bytes.EMPTY);
    }

    /// The same response with one more header.
    public Response with(String name, String value) {
        Map<String, String> more = new LinkedHashMap<>(headers);
        more.put(name, value);
        return new Response(status, more, body, stream);
    }
}
