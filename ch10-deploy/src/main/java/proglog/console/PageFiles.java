package proglog.console;

import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import proglog.Bytes;
import proglog.http.Response;

/// The static files of the page. Immutable.
///
/// The page is static; its data arrive over the event stream. The Content-Security-Policy allows
/// only these files and calls to the cluster's consoles.
final class PageFiles {

    private static final String PAGE = "console.html";
    private static final List<String> SCRIPTS =
            List.of(
                    "append",
                    "browse",
                    "clients",
                    "console",
                    "consumers",
                    "download",
                    "events",
                    "forms",
                    "groups",
                    "layout",
                    "logs",
                    "overview",
                    "page",
                    "produce",
                    "records",
                    "router",
                    "table",
                    "token",
                    "topics",
                    "transactions",
                    "view");
    private static final Map<String, String> TYPES = types();

    private final ConsoleAddresses consoles;
    private final Map<String, Bytes> files;

    private PageFiles(ConsoleAddresses consoles, Map<String, Bytes> files) {
        this.consoles = consoles;
        this.files = files;
    }

    private static Map<String, String> types() {
        Map<String, String> types = new HashMap<>();
        types.put(PAGE, "text/html; charset=utf-8");
        types.put("console.css", "text/css; charset=utf-8");
        types.put("views.css", "text/css; charset=utf-8");
        types.put("icon.svg", "image/svg+xml");
        SCRIPTS.forEach(name -> types.put(name + ".js", "text/javascript; charset=utf-8"));
        return Map.copyOf(types);
    }

    /// Loads the files from the class path.
    static PageFiles load(ConsoleAddresses consoles) throws IOException {
        Map<String, Bytes> files = new HashMap<>();
        for (String name : TYPES.keySet()) {
            try (InputStream in = PageFiles.class.getResourceAsStream(name)) {
                if (in == null) {
                    throw new IOException("the console's file " + name + " is missing");
                }
                files.put(name, Bytes.wrap(in.readAllBytes()));
            }
        }
        return new PageFiles(consoles, Map.copyOf(files));
    }

    /// The HTML page, with the addresses it may call.
    Response page() {
        String consoles = String.join(" ", this.consoles.all());
        Response page = file(PAGE);
        String html = page.body().toUtf8().replace("{{consoles}}", consoles);
        return new Response(200, page.headers(), Bytes.utf8(html))
                .with("content-security-policy", policy(consoles));
    }

    /// A file by name.
    Response file(String name) {
        Bytes content = files.get(name);
        return content == null
                ? Response.error(404, "there is nothing at this path")
                : new Response(200, Map.of("content-type", TYPES.get(name)), content)
                        .with("referrer-policy", "no-referrer")
                        .with("x-frame-options", "DENY")
                        .with("cross-origin-opener-policy", "same-origin")
                        .with("cross-origin-resource-policy", "same-origin");
    }

    // Without a scheme, a source in the policy has the page's own scheme.
    private static String policy(String consoles) {
        return "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
                + " connect-src 'self' %s; base-uri 'none'; form-action 'none';".formatted(consoles)
                + " frame-ancestors 'none'";
    }
}
