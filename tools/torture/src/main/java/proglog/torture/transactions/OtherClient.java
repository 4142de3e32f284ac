package proglog.torture.transactions;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// A client other than the run's own Java client, as a program that is one [OtherMember].
/// Immutable.
///
/// @param group the name of its group
/// @param command starts the program
public record OtherClient(String group, List<String> command) {

    private static final String HAS_KIP_848 =
            "import confluent_kafka, sys; sys.exit(confluent_kafka.libversion()[1] < 0x020c0000)";
    private static final int CHECK_SECONDS = 60;

    /// Those that this machine has.
    public static List<OtherClient> installed() throws IOException, InterruptedException {
        return Stream.of(librdkafka(), java3()).flatMap(Optional::stream).toList();
    }

    /// For each of the others, what to install.
    public static List<String> lacks() throws IOException, InterruptedException {
        List<String> lacks = new ArrayList<>();
        if (librdkafka().isEmpty()) {
            lacks.add(
                    ("no group of librdkafka: %s lacks confluent-kafka 2.12 or later; install it"
                         + " with `pip install confluent-kafka`, or conda-forge's"
                         + " python-confluent-kafka, and name its Python in PROGLOG_PYTHON")
                            .formatted(python()));
        }
        if (java3().isEmpty()) {
            lacks.add(
                    "no group of Java's client 3: %s is missing; run `./mvnw -pl tools/torture -am -DskipTests package`"
                            .formatted(oldest()));
        }
        return lacks;
    }

    private static String python() {
        return Objects.requireNonNullElse(System.getenv("PROGLOG_PYTHON"), "python3");
    }

    private static Optional<OtherClient> librdkafka() throws IOException, InterruptedException {
        if (!succeeds(python(), "-c", HAS_KIP_848)) {
            return Optional.empty();
        }
        try (InputStream program = OtherClient.class.getResourceAsStream("member.py")) {
            String text = new String(program.readAllBytes(), StandardCharsets.UTF_8);
            return Optional.of(new OtherClient("librdkafka", List.of(python(), "-c", text)));
        }
    }

    private static boolean succeeds(String... command) throws InterruptedException {
        try {
            Process check =
                    new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start();
            try {
                return check.waitFor(CHECK_SECONDS, TimeUnit.SECONDS) && check.exitValue() == 0;
            } finally {
                check.destroyForcibly();
            }
        } catch (IOException _) { // there is no such program
            return false;
        }
    }

    // The old jar takes the place of the run's own, whose libraries for compression it shares.
    private static Optional<OtherClient> java3() {
        if (!Files.exists(oldest())) {
            return Optional.empty();
        }
        List<String> path = new ArrayList<>(List.of(oldest().toString()));
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(place -> !new File(place).getName().startsWith("kafka-clients"))
                .forEach(path::add);
        return Optional.of(
                new OtherClient(
                        "java-3",
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-Xmx96m",
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1",
                                "--enable-native-access=ALL-UNNAMED",
                                "-Dlogback.configurationFile=proglog/torture/logback.xml",
                                "-cp",
                                String.join(File.pathSeparator, path),
                                JavaMember.class.getName())));
    }

    // The build puts it beside the classes.
    private static Path oldest() {
        try {
            return Path.of(
                            OtherClient.class
                                    .getProtectionDomain()
                                    .getCodeSource()
                                    .getLocation()
                                    .toURI())
                    .resolveSibling("oldest/kafka-clients.jar");
        } catch (URISyntaxException failure) {
            throw new IllegalStateException("the classes of torture are in no file", failure);
        }
    }
}
