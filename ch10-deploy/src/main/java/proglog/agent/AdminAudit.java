package proglog.agent;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.http.Request;
import proglog.http.Response;
import proglog.text.VisibleText;

/// Rejects requests on the admin port with a line in the audit log, which has none of their
/// headers.
final class AdminAudit {

    private static final Logger audit = LoggerFactory.getLogger("proglog.audit");

    private AdminAudit() {}

    static Response denied(Request request, int status, String reason) {
        audit.info(
                "denied method={} path=\"{}\" peer={} reason=\"{}\"",
                VisibleText.brief(request.method()),
                VisibleText.brief(request.path()),
                request.caller().address(),
                VisibleText.brief(reason));
        return Response.error(status, reason);
    }
}
