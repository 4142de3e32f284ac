package proglog.cli.dev;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the place where `proglog dev` keeps its data without `--data-dir`. Immutable.
///
/// @param root of the container's file system
record Volumes(Path root) {

    private static final String OWN = "var/lib/proglog";

    // Where the images of Confluent, Bitnami, Apache and Wurstmeister have their log directory.
    private static final List<String> KAFKAS =
            List.of(
                    "var/lib/kafka/data",
                    "bitnami/kafka/data",
                    "tmp/kraft-combined-logs",
                    "tmp/kafka-logs",
                    "kafka");

    /// The data directory; empty for a temporary one.
    ///
    /// @param own what `PROGLOG_DATA_DIR` names
    /// @param logs Kafka's log directory, if a setting names one
    Optional<Path> choose(Optional<Path> own, Optional<Path> logs, boolean isContainer)
            throws IOException {
        if (!isContainer) {
            return own.isPresent() || logs.isEmpty()
                    ? own
                    : Optional.of(ownPart(logs.get(), false));
        }
        Optional<Path> chosen = own.isPresent() ? own : dataDirectory(logs);
        // Earlier versions read neither the variable nor the file.
        boolean isOfFile =
                logs.isPresent() && logs.equals(new MountedSettings(root).read().logDirectory());
        Path usual = root.resolve(OWN).resolve("dev");
        if ((own.isPresent() || isOfFile)
                && DevDirectory.isMarked(usual)
                && chosen.filter(DevDirectory::isMarked).isEmpty()) {
            throw new IOException(
                    "%s would hide the data in %s; remove that setting, or move the data to %s"
                            .formatted(
                                    own.isPresent()
                                            ? "PROGLOG_DATA_DIR"
                                            : "log.dirs in server.properties",
                                    usual,
                                    chosen.orElse(usual)));
        }
        return chosen;
    }

    /// The data directory of a container: on the volume of Kafka's log directory, or else on the
    /// image's own. Empty if the container has no place for it.
    ///
    /// @param named the log directory, if a setting names one
    Optional<Path> dataDirectory(Optional<Path> named) throws IOException {
        List<Path> mounts = mounts();
        Optional<Path> given = named.map(path -> inside(path.toString()));
        Optional<Path> mounted =
                Stream.concat(given.stream(), KAFKAS.stream().map(root::resolve))
                        .filter(path -> mounts.stream().anyMatch(path::startsWith))
                        .findFirst();
        if (mounted.isEmpty() && Files.isWritable(root.resolve(OWN))) {
            return Optional.of(root.resolve(OWN).resolve("dev"));
        }
        Optional<Path> logs = mounted.or(() -> given);
        return logs.isPresent() ? Optional.of(ownPart(logs.get(), true)) : Optional.empty();
    }

    private Path inside(String path) {
        return root.resolve(path.replaceFirst("^/+", "")).normalize();
    }

    // A container with a read-only root has a mount at /tmp that is not meant to last.
    private List<Path> mounts() throws IOException {
        Path table = root.resolve("proc/self/mounts");
        return (Files.exists(table) ? Files.readAllLines(table, ISO_8859_1) : List.<String>of())
                .stream()
                        .map(line -> line.split(" ", -1)[1].replace("\\040", " "))
                        .filter(point -> !point.equals("/") && !point.equals("/tmp"))
                        .map(this::inside)
                        .toList();
    }

    private static Path ownPart(Path logs, boolean isContainer) throws IOException {
        String elsewhere = "name another directory";
        if (Files.exists(logs.resolve("meta.properties"))) {
            throw new IOException(
                    "%s has Kafka's data, which proglog dev cannot read; %s"
                            .formatted(
                                    logs,
                                    isContainer
                                            ? "mount a new volume there, or at /" + OWN
                                            : elsewhere));
        }
        try {
            return Files.createDirectories(logs.resolve("proglog"));
        } catch (IOException failure) {
            throw new IOException(
                    isContainer
                            ? "the container's user cannot write to %s; mount the volume at /%s instead, or give it to that user"
                                    .formatted(logs, OWN)
                            : "cannot write to Kafka's log directory %s; %s"
                                    .formatted(logs, elsewhere),
                    failure);
        }
    }
}
