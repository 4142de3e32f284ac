package proglog.bench;

import java.util.List;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/// A run: what was measured, with what, on what.
///
/// @param version of this format
/// @param benchmark which one
/// @param scale how much was measured
/// @param commit of the sources, with "-dirty" behind it when they were changed
/// @param machine it ran on
/// @param figures all that was measured
public record BenchReport(
        int version,
        String benchmark,
        String scale,
        String commit,
        MachineInfo machine,
        List<Figure> figures) {

    private static final int VERSION = 2; // version 1 had targets, which are ignored
    private static final JsonMapper JSON =
            JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build();

    static BenchReport of(
            String benchmark,
            Scale scale,
            String commit,
            MachineInfo machine,
            List<Figure> figures) {
        return new BenchReport(
                VERSION, benchmark, scale.name(), commit, machine, List.copyOf(figures));
    }

    public static BenchReport parse(String json) {
        BenchReport report = JSON.readValue(json, BenchReport.class);
        if (report.version < 1 || report.version > VERSION) {
            throw new IllegalArgumentException(
                    "the report has version %s, this program knows 1 to %s"
                            .formatted(report.version, VERSION));
        }
        return report;
    }

    public String toJson() {
        return JSON.writeValueAsString(this);
    }
}
