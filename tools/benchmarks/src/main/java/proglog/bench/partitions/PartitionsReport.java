package proglog.bench.partitions;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import proglog.bench.MachineInfo;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/// The results of a run. Immutable; its components are its JSON.
///
/// @param commit of the sources
/// @param scale `quick` or `full`
/// @param machine it ran on
/// @param partitions all partitions of the full cluster
/// @param busy how many of them the load wrote to
/// @param proglog empty if the run left it out
/// @param kafka the same
record PartitionsReport(
        String commit,
        String scale,
        MachineInfo machine,
        int partitions,
        int busy,
        Optional<SystemResult> proglog,
        Optional<SystemResult> kafka) {

    private static final JsonMapper JSON =
            JsonMapper.builder()
                    .enable(SerializationFeature.INDENT_OUTPUT)
                    .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
                    .build();

    static PartitionsReport read(Path file) throws IOException {
        try {
            return JSON.readValue(Files.readString(file), PartitionsReport.class);
        } catch (JacksonException malformed) {
            throw new IOException(
                    "%s is not a report of this benchmark: %s"
                            .formatted(file, malformed.getOriginalMessage()),
                    malformed);
        }
    }

    void write(Path file) throws IOException {
        Files.writeString(file, JSON.writeValueAsString(this) + "\n");
    }

    Stream<SystemResult> systems() {
        return Stream.concat(proglog.stream(), kafka.stream());
    }
}
