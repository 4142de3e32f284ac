package proglog.console;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import proglog.Bytes;
import proglog.http.Filter;
import proglog.http.Handler;
import proglog.http.Request;
import proglog.http.Response;
import tools.jackson.databind.json.JsonMapper;

/// Turns a rejection into a page that says what to do, if a browser is about to show it. Immutable.
public record RejectionPage() implements Filter {

    private static final Set<Integer> REJECTED = Set.of(401, 403, 421);
    private static final String PAGE =
            """
            <!doctype html>
            <html lang="en">
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta name="color-scheme" content="light dark">
            <title>Proglog</title>
            <h1>The node has rejected this request</h1>
            <p>The reason: {{reason}}.</p>
            <p>Open <a href="/console">the console</a> instead. For a local cluster, use the link that
            <code>./proglog up</code> prints. If you lack a permission, the cluster's owner grants it with
            <code>proglog acl add</code>.</p>
            </html>
            """;

    @Override
    public Response apply(Request request, Handler next) {
        Response response = next.handle(request);
        if (!REJECTED.contains(response.status())
                || !request.header("accept").startsWith("text/html")) {
            return response;
        }
        String reason =
                JsonMapper.shared().readTree(response.body().toUtf8()).path("error").asString("");
        Map<String, String> headers = new HashMap<>(response.headers());
        headers.put("content-type", "text/html; charset=utf-8");
        headers.put("content-security-policy", "default-src 'none'; frame-ancestors 'none'");
        String text = reason.replace("&", "&amp;").replace("<", "&lt;");
        return new Response(
                response.status(), headers, Bytes.utf8(PAGE.replace("{{reason}}", text)));
    }
}
