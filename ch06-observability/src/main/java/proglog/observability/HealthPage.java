package proglog.observability;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import proglog.Bytes;
import proglog.http.Handler;
import proglog.http.Request;
import proglog.http.Response;
import tools.jackson.databind.json.JsonMapper;

/// A health report as JSON, with status 200 if all checks hold, else 503. Thread-safe.
final class HealthPage implements Handler {

    private final Supplier<HealthReport> report;
    private final Map<String, Supplier<String>> notes; // by the name of the check

    private record Body(String status, List<Check> checks) {}

    private record Check(
            String name,
            String status,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String problem,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String note) {}

    HealthPage(Supplier<HealthReport> report, Map<String, Supplier<String>> notes) {
        this.notes = notes;
        this.report = report;
    }

    @Override
    public Response handle(Request request) {
        HealthReport found = report.get();
        List<Check> checks =
                found.checks().stream()
                        .map(check ->
                                new Check(
                                        check.name(),
                                        status(check.holds()),
                                        check.problem(),
                                        note(check.name())))
                        .toList();
        // Not in a field: Jackson's five hundred classes are loaded only when first needed.
        byte[] body =
                JsonMapper.shared().writeValueAsBytes(new Body(status(found.holds()), checks));
        return Response.json(found.holds() ? 200 : 503, Bytes.wrap(body));
    }

    private String note(String check) {
        return notes.getOrDefault(check, () -> "").get();
    }

    private static String status(boolean holds) {
        return holds ? "ok" : "failing";
    }
}
