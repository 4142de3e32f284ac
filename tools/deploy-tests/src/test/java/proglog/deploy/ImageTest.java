package proglog.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectImageResponse;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.ContainerConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.Network;
import proglog.loadbalance.Message;
import proglog.loadbalance.NamedLog;
import proglog.loadbalance.Proglog;
import proglog.test.ProglogContainer;

/// The image alone: what it is, and one node of it.
@NeedsEngine
@TestInstance(Lifecycle.PER_CLASS)
@Tag("slow")
final class ImageTest {

    private static final long MAX_BYTES = 153_000_000; // the jars and Java's cache
    private static final long MAX_TEXT_BYTES = 1_000_000; // settings, licences and the SBOM
    private static final int KILLED = 137;

    private final DockerClient engine = DockerClientFactory.instance().client();
    private final Network network = Network.newNetwork();
    private final List<DockerContainer> containers = new ArrayList<>();
    private Certificates certificates;

    @BeforeAll
    void prepare(@TempDir Path scratch) {
        certificates = Certificates.make(scratch.resolve("certs"), List.of("alone"));
    }

    @AfterAll
    void cleanUp() {
        containers.forEach(DockerContainer::close);
        network.close();
    }

    private InspectImageResponse image(String name) {
        return engine.inspectImageCmd(name).exec();
    }

    private ContainerConfig config() {
        return Objects.requireNonNull(image(ProglogImage.name()).getConfig());
    }

    private DockerContainer run(
            List<String> arguments, Map<String, String> environment, List<Bind> mounts) {
        ContainerPlan plan =
                new ContainerPlan(
                        "alone",
                        ProglogImage.name(),
                        arguments,
                        environment,
                        mounts,
                        Duration.ofMillis(200));
        DockerContainer dockerContainer = DockerContainer.start(plan, network);
        containers.add(dockerContainer);
        return dockerContainer;
    }

    private static void awaitEnd(DockerContainer dockerContainer) {
        Waiting.until("its end").until(() -> !dockerContainer.isRunning());
    }

    @Test
    void isSmall() {
        assertThat(bytesOverBase(ProglogImage.name())).isLessThanOrEqualTo(MAX_BYTES);
    }

    private long bytesOverBase(String name) {
        Map<String, String> labels = Objects.requireNonNull(config().getLabels());
        String base = Objects.requireNonNull(labels.get("org.opencontainers.image.base.name"));
        return Objects.requireNonNull(image(name).getSize())
                - Objects.requireNonNull(image(base).getSize());
    }

    // LicencesTest compares these jars with the list of libraries.
    private static List<Path> jars() throws IOException {
        try (Stream<Path> jars =
                Files.find(
                        Repository.CHAPTER.resolve("target"),
                        2,
                        (file, _) ->
                                file.toString()
                                        .matches(".*/(lib/[^/]*|ch10-deploy-[^/]*[^a-z])\\.jar"))) {
            return jars.toList();
        }
    }

    // The image's own copies, because some are trimmed. They must be those of the build.
    private static long bytesOfLibraries(String name, Path scratch) throws IOException {
        String container = Program.run(List.of("docker", "create", "--network=none", name)).strip();
        for (String directory : List.of("lib", "native")) {
            String source = container + ":/opt/proglog/" + directory;
            Program.run(List.of("docker", "cp", source, scratch.toString()));
        }
        Program.run(List.of("docker", "rm", "--volumes", container));
        assertThat(scratch.resolve("lib").toFile().list()).hasSameSizeAs(jars());
        try (Stream<Path> files = Files.walk(scratch)) {
            return files.filter(Files::isRegularFile).mapToLong(one -> one.toFile().length()).sum();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "com/google/(api|apps|cloud|geo|logging|longrunning|shopping|type)/,"
                + " proto-google-common-.*",
        "org/apache/commons/math3/, (commons-math3|atomix)-.*"
    })
    void noOtherJarNamesWhatTheImageLeavesOut(String packages, String exempt) throws IOException {
        Pattern leftOut = Pattern.compile(packages);
        for (Path jar : jars()) {
            if (!jar.getFileName().toString().matches(exempt)) {
                try (ZipInputStream in = new ZipInputStream(Files.newInputStream(jar))) {
                    for (ZipEntry entry; (entry = in.getNextEntry()) != null; ) {
                        String bytes = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
                        assertThat(leftOut.matcher(bytes).find()).as(entry.getName()).isFalse();
                    }
                }
            }
        }
    }

    // Except for the last layer, Java's cache, which contains memory contents and times.
    @Test
    void theSameJarsMakeTheSameLayers(@TempDir Path scratch) throws IOException {
        List<String> first = layers(ProglogImage.name());

        String again = ProglogImage.again();
        List<String> second = layers(again);
        long bytes = bytesOverBase(again);
        // The next build would choose its newer layers, and repeat the training run on them.
        engine.removeImageCmd(again).exec();

        assertThat(second).hasSizeGreaterThan(3);
        assertThat(first).hasSize(second.size() + 1).startsWith(second.toArray(String[]::new));
        assertThat(bytes - bytesOfLibraries(ProglogImage.name(), scratch))
                .as("bytes besides the libraries")
                .isLessThan(MAX_TEXT_BYTES);
    }

    private List<String> layers(String name) {
        return Objects.requireNonNull(Objects.requireNonNull(image(name).getRootFS()).getLayers());
    }

    @Test
    void runsAsAUserWithoutAName() {
        assertThat(config().getUser()).isEqualTo("10001:10001");
    }

    // -XX:AOTMode=on turns an unusable cache into an error, which is otherwise silent.
    @Test
    void usesItsCache() {
        DockerContainer dockerContainer =
                run(List.of("--version"), Map.of("JDK_JAVA_OPTIONS", "-XX:AOTMode=on"), List.of());

        awaitEnd(dockerContainer);

        assertThat(dockerContainer.state().getExitCodeLong()).as(dockerContainer.said()).isZero();
    }

    @Test
    void usesItsCacheWithTheFlagsOfDev() {
        List<String> command = new ArrayList<>(List.of("docker", "run", "--rm", "--network=none"));
        command.addAll(List.of("--entrypoint=java", ProglogImage.name(), "-XX:AOTMode=on"));
        command.addAll(List.of("@/opt/proglog/dev.options", "proglog.cli.Main", "--version"));

        assertThat(Program.run(command)).startsWith("proglog ");
    }

    @Test
    void pointsToDevIfItHasOnlyKafkasVariables() {
        DockerContainer dockerContainer =
                run(List.of("serve"), Map.of("KAFKA_NODE_ID", "1"), List.of());

        awaitEnd(dockerContainer);

        assertThat(dockerContainer.state().getExitCodeLong()).isEqualTo(2);
        assertThat(dockerContainer.said().strip()).contains("command: dev").hasLineCount(1);
    }

    @Test
    void reportsAFailedStartInOneLine() {
        DockerContainer dockerContainer =
                run(List.of("serve"), NodeSettings.of("alone", true, "alone"), List.of());

        awaitEnd(dockerContainer);

        assertThat(dockerContainer.state().getExitCodeLong()).isEqualTo(1);
        assertThat(dockerContainer.said().strip())
                .startsWith("proglog: /etc/proglog/certs/")
                .hasLineCount(1);
    }

    @Test
    void servesATestThroughTestcontainers() {
        try (ProglogContainer node = new ProglogContainer(ProglogImage.name())) {
            node.start();

            try (Proglog client = node.connect()) {
                NamedLog orders = client.logs().create("orders");
                orders.append(Message.of("pen"));
                assertThat(orders.read(0).message()).isEqualTo(Message.of("pen"));
            }
        }
    }

    @Test
    void runsOnAReadOnlyRootAndStopsOnSigterm() {
        Map<String, String> settings = new HashMap<>(NodeSettings.of("alone", true, "alone"));
        Bind mount = Bind.parse(certificates.readable() + ":/etc/proglog/certs:ro");
        DockerContainer dockerContainer = run(List.of("serve"), settings, List.of(mount));
        Waiting.until("healthy")
                .until(() -> "healthy".equals(dockerContainer.state().getHealth().getStatus()));

        dockerContainer.stop(15);

        assertThat(dockerContainer.state().getExitCodeLong()).isNotEqualTo(KILLED);
        assertThat(dockerContainer.said())
                .contains("LogServer - stopped")
                .doesNotContain(" NodeImpl - ");
    }
}
