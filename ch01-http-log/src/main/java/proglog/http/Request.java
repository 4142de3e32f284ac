package proglog.http;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import proglog.Bytes;

/// An HTTP request.
///
/// @param method in upper case, such as `GET`
/// @param path decoded, beginning with a slash; `*` if the request is about the server itself
/// @param query the decoded values of each parameter, in their order in the request
/// @param headers the values of each header, by its name in lower case, in their order in the
///   request
/// @param body may be empty
/// @param caller the client
public record Request(
        String method,
        String path,
        Map<String, List<String>> query,
        Map<String, List<String>> headers,
        Bytes body,
        Caller caller) {

    /// A request without headers, from an unknown client.
    public Request(String method, String path, Map<String, List<String>> query, Bytes body) {
        this(method, path, query, Map.of(), body, Caller.UNKNOWN);
    }

    /// The values of the header `name`, joined by commas; empty if there are none.
    public String header(String name) {
        return String.join(", ", headers.getOrDefault(name.toLowerCase(Locale.ROOT), List.of()));
    }
}
