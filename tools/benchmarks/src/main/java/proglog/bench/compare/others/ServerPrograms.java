package proglog.bench.compare.others;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Kafka's server, which Maven downloads once into `target/compare`. For one thread only.
public final class ServerPrograms {

    private static final String FAILURE =
            "./mvnw -f tools/benchmarks/kafka/pom.xml could not download its jars";

    private final Path sources;

    /// @param sources the root of Proglog's sources
    ServerPrograms(Path sources) {
        this.sources = sources.toAbsolutePath().normalize();
    }

    /// The programs for the sources from which this program was started.
    public static ServerPrograms here() {
        return new ServerPrograms(Path.of(System.getenv().getOrDefault("PROGLOG_HOME", "../..")));
    }

    /// The jars of Kafka's broker and its dependencies.
    List<Path> kafka() throws IOException, InterruptedException {
        Path pom = sources.resolve("tools/benchmarks/kafka/pom.xml");
        if (!Files.exists(pom)) {
            throw new ProgramMissingException(FAILURE);
        }
        Path jars =
                sources.resolve(
                        "target/compare/kafka-" + Files.getLastModifiedTime(pom).toMillis());
        if (!Files.exists(jars)) {
            download(pom, jars);
        }
        try (Stream<Path> all = Files.list(jars)) {
            return all.sorted().toList();
        }
    }

    // The directory appears only when it is complete.
    private void download(Path pom, Path jars) throws IOException, InterruptedException {
        Path partial = jars.resolveSibling(jars.getFileName() + ".partial");
        Path output = jars.resolveSibling(jars.getFileName() + ".log");
        Files.createDirectories(output.getParent());
        Process maven;
        try {
            maven =
                    new ProcessBuilder(
                                    sources.resolve("mvnw").toString(),
                                    "-B",
                                    "-f",
                                    pom.toString(),
                                    "dependency:copy-dependencies",
                                    "-DoutputDirectory=" + partial)
                            .redirectErrorStream(true)
                            .redirectOutput(output.toFile())
                            .start();
        } catch (IOException cannotStart) {
            throw new ProgramMissingException(FAILURE + ": " + cannotStart.getMessage());
        }
        if (maven.waitFor() != 0) {
            throw new ProgramMissingException("%s: see %s".formatted(FAILURE, output));
        }
        Files.move(partial, jars);
    }
}
