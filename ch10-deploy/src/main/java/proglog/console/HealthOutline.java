package proglog.console;

import java.util.List;
import proglog.Bytes;
import proglog.http.Response;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// What a client without a credential sees of a health report: which checks pass, but not why one
/// fails, because the reasons name partitions.
public final class HealthOutline {

    private HealthOutline() {}

    /// The response `health` without its problems and notes.
    public static Response of(Response health) {
        JsonNode report = JsonMapper.shared().readTree(health.body().toUtf8());
        for (JsonNode check : report.path("checks")) {
            ((ObjectNode) check).retain(List.of("name", "status"));
        }
        return Response.json(health.status(), Bytes.utf8(report.toString()));
    }
}
