package proglog.console;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import proglog.http.Filter;
import proglog.http.Handler;
import proglog.http.Request;
import proglog.http.Response;

/// Accepts browser requests only from pages of this cluster's consoles.
///
/// It stops two attacks: requests from a foreign page, which have a foreign `Origin`, and DNS
/// rebinding, where the `Host` is foreign. Clients that are not browsers send no `Origin` and are
/// accepted. Thread-safe.
record RequestGuard(ConsoleAddresses consoles) implements Filter {

    private static final Pattern ORIGIN = Pattern.compile("https?://([^/]+)");
    private static final Pattern LITERAL =
            Pattern.compile("[0-9]{1,3}(\\.[0-9]{1,3}){3}|\\[[0-9A-Fa-f:.]+]");

    @Override
    public Response apply(Request request, Handler next) {
        String host = request.header("host");
        if (!isOurs(ConsoleAddresses.host(host))) {
            return Response.error(
                    421,
                    "this console does not have that name; use localhost, an IP address, or the"
                            + " address that the node advertises");
        }
        String origin = request.header("origin");
        if (origin.isEmpty()) {
            return isForeign(request) && !opensThePage(request) ? refusal() : next.handle(request);
        }
        Optional<String> page = address(origin);
        if (page.isEmpty()) {
            return refusal();
        }
        if (page.get().equalsIgnoreCase(host)) {
            return next.handle(request);
        }
        return consoles.hasAddress(page.get()) ? shared(request, next, origin) : refusal();
    }

    // An IP address cannot be rebound to another host.
    private boolean isOurs(String host) {
        return LITERAL.matcher(host).matches()
                || host.equalsIgnoreCase("localhost")
                || consoles.hasHost(host);
    }

    // Any site may link to the page, which changes nothing, and which the site cannot read.
    private static boolean opensThePage(Request request) {
        return request.method().equals("GET")
                && request.path().equals("/console")
                && request.header("sec-fetch-dest").equals("document");
    }

    private static boolean isForeign(Request request) {
        String site = request.header("sec-fetch-site");
        return site.equals("cross-site") || site.equals("same-site");
    }

    private static Optional<String> address(String origin) {
        Matcher matcher = ORIGIN.matcher(origin);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        String address = matcher.group(1);
        if (ConsoleAddresses.host(address).length() < address.length()) {
            return Optional.of(address);
        }
        return Optional.of(address + (origin.startsWith("https") ? ":443" : ":80"));
    }

    private static Response refusal() {
        return Response.error(403, "only pages of this cluster's consoles may send requests");
    }

    /// Responds to a page of another console, whose own node may have failed, with CORS headers.
    private static Response shared(Request request, Handler next, String origin) {
        Response response =
                request.method().equals("OPTIONS")
                        ? Response.empty(204)
                                .with("access-control-allow-methods", "GET, POST")
                                .with("access-control-allow-headers", "authorization, content-type")
                                .with("access-control-max-age", "600")
                        : next.handle(request);
        return response.with("access-control-allow-origin", origin)
                .with("access-control-allow-credentials", "true")
                .with("vary", "origin");
    }
}
