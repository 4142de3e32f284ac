package proglog.clients;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Assumptions;
import proglog.FreePorts;

/// The place of a cluster of `./proglog up`, and of the programs that use it. Immutable.
public final class LocalCluster {

    static final String PROGLOG = Path.of("../../proglog").toAbsolutePath().toString();

    private final Path directory;
    private final Map<String, String> environment;

    LocalCluster(Path directory) {
        this(directory, Map.of());
    }

    /// @param variables further environment variables of `./proglog up`
    public LocalCluster(Path directory, Map<String, String> variables) {
        this.directory = directory;
        this.environment = new HashMap<>(variables);
        environment.putAll(
                Map.of(
                        "JAVA_HOME",
                        System.getProperty("java.home"),
                        "PROGLOG_CLUSTER_DIR",
                        directory.resolve("cluster").toString(),
                        "PROGLOG_PORT",
                        String.valueOf(FreePorts.row(30).getFirst()),
                        "JDK_JAVA_OPTIONS",
                        // as in test.flags
                        "-XX:TieredStopAtLevel=1 -XX:MetaspaceSize=128m"
                                + " -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote",
                        "NODE_PATH",
                        directory.resolve("node_modules").toString()));
    }

    /// A file that `up` has written.
    public Path file(String name) {
        return directory.resolve("cluster", name);
    }

    /// The settings that `up` has written for Kafka's Java clients.
    Properties clientSettings() throws IOException {
        return Utils.loadProps(file("client.properties").toString());
    }

    public Program start(String input, List<String> command) throws IOException {
        return Program.start(directory, environment, input, command);
    }

    /// Runs `./proglog`, and returns its output.
    public String proglog(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(arguments));
        command.addFirst(PROGLOG);
        return start("", command).result();
    }

    /// Skips the test unless the shell command `check` succeeds, or clients are required.
    void require(String what, String check) throws Exception {
        boolean isThere = start("", List.of("sh", "-c", check)).exitCode() == 0;
        Assumptions.assumeTrue(
                isThere || "true".equals(System.getenv("REQUIRE_KAFKA_CLIENTS")), "needs " + what);
    }

    /// Installs a package where programs for Node find it.
    void installFromNpm(String name, String version) throws Exception {
        require("Node with npm", "command -v npm");
        if (Files.notExists(directory.resolve("node_modules").resolve(name))) {
            start(
                            "",
                            List.of(
                                    "npm",
                                    "install",
                                    "--no-audit",
                                    "--no-fund",
                                    "--ignore-scripts",
                                    "--prefix",
                                    directory.toString(),
                                    name + "@" + version))
                    .result();
        }
    }

    /// Downloads Kafka's broker and applications, and returns their class path.
    public String downloadKafka() throws IOException, InterruptedException {
        Path jars = directory.resolve("jars.txt");
        start(
                        "",
                        List.of(
                                "../../mvnw",
                                "-B",
                                "-q",
                                "-f",
                                "applications/pom.xml",
                                "dependency:build-classpath",
                                "-Dmdep.outputFile=" + jars))
                .result();
        return Files.readString(jars);
    }

    /// The number of the node that leads `log`.
    String leader(String log) throws IOException, InterruptedException {
        return Pattern.compile(log + " .*?node-(\\d)")
                .matcher(proglog("log", "list"))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }
}
