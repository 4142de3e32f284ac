package proglog.console;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import proglog.http.Request;
import proglog.security.Subject;

/// The principal of a request on the admin port: that of its certificate, or of its token.
public final class Sender {

    // No client can send this header, because a colon ends a header's name.
    private static final String OF_TOKEN = "proglog:principal";

    private Sender() {}

    /// Empty if `request` has no credential. The gate then admits it to data only if the node
    /// trusts the users of its machine.
    public static Optional<Subject> of(Request request) {
        return request.caller()
                .certificate()
                .map(Subject::certified)
                .or(() ->
                        Optional.of(request.header(OF_TOKEN))
                                .filter(name -> !name.isEmpty())
                                .map(Subject::new));
    }

    /// `request`, whose token the caller has verified, with `principal` in place of that token.
    public static Request ofToken(Request request, Subject principal) {
        Map<String, List<String>> headers = new HashMap<>(request.headers());
        headers.remove("authorization");
        headers.put(OF_TOKEN, List.of(principal.name()));
        return new Request(
                request.method(),
                request.path(),
                request.query(),
                headers,
                request.body(),
                request.caller());
    }
}
