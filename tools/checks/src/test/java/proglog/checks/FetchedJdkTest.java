package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// `./proglog` where there is no JDK 25: it fetches one, here from a server of the test's own.
@EnabledOnOs(OS.LINUX) // for other systems, other archives are published
final class FetchedJdkTest {

    private static final String NAME = "jdk-25.0.5+8";

    @TempDir private Path folder;
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private HttpServer mirror;
    private byte[] archive;

    @BeforeEach
    void startAMirror() throws IOException, InterruptedException {
        new ToolDirectory(folder).jdk(NAME, "25.0.5");
        Path file = folder.resolve("jdk.tar.gz");
        Outcome.of(folder, Map.of(), List.of("tar", "-czf", file.toString(), NAME));
        archive = Files.readAllBytes(file);
        mirror = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        mirror.createContext(
                "/mirror/",
                exchange -> {
                    requests.add(exchange.getRequestURI().getPath());
                    exchange.sendResponseHeaders(200, archive.length);
                    exchange.getResponseBody().write(archive);
                    exchange.close();
                });
        mirror.start();
    }

    @AfterEach
    void stop() {
        mirror.stop(0);
    }

    @Test
    void fetchesOneOnceWhereThatIsAllowed() throws Exception {
        makeATree(sha256(archive));

        Outcome first = jdk(Map.of("PROGLOG_FETCH_JDK", "yes"));
        Outcome second = jdk(Map.of());

        String home = folder.resolve("cache/proglog").resolve(NAME) + "\n";
        assertThat(first.exitCode()).as(first.printed()).isZero();
        assertThat(first.printed()).endsWith(home);
        assertThat(second).isEqualTo(new Outcome(0, home));
        assertThat(requests)
                .singleElement()
                .asString()
                .matches("/mirror/OpenJDK25U-jdk_.*_linux_hotspot_25.0.5_8.tar.gz");
    }

    @Test
    void keepsNothingThatIsNotThePublishedArchive() throws Exception {
        makeATree(sha256(new byte[0]));

        Outcome outcome = jdk(Map.of("PROGLOG_FETCH_JDK", "yes"));

        assertThat(outcome.exitCode()).isEqualTo(3);
        assertThat(outcome.printed()).contains("its checksum differs", "no JDK 25 found");
        assertThat(folder.resolve("cache/proglog")).isEmptyDirectory();
    }

    @Test
    void fetchesNothingUnasked() throws Exception {
        makeATree(sha256(archive));

        Outcome outcome = jdk(Map.of());

        assertThat(outcome.exitCode()).isEqualTo(3);
        assertThat(outcome.printed()).contains("PROGLOG_FETCH_JDK=yes ./proglog");
        assertThat(requests).isEmpty();
    }

    @Test
    void asksAtATerminal() throws Exception {
        makeATree(sha256(archive));
        String ask = "printf '\\n' | script -qec './proglog jdk' /dev/null";

        Outcome outcome = run(Map.of("SHELL", "/bin/sh"), List.of("sh", "-c", ask));

        assertThat(outcome.printed())
                .contains("no JDK 25 found. Fetch Eclipse Temurin 25.0.5+8 into ")
                .endsWith("/proglog/" + NAME + "\r\n");
    }

    private Outcome jdk(Map<String, String> environment) throws IOException, InterruptedException {
        return run(environment, List.of("./proglog", "jdk"));
    }

    private Outcome run(Map<String, String> more, List<String> command)
            throws IOException, InterruptedException {
        Map<String, String> environment = new HashMap<>(more);
        environment.put("PROGLOG_JDKS", "");
        environment.put("PROGLOG_JDK_URL", "http://127.0.0.1:%s/mirror/".formatted(port()));
        environment.put("XDG_CACHE_HOME", folder.resolve("cache").toString());
        String tools =
                "sh cat curl cut dirname grep gzip mkdir mv readlink rm script sed sha256sum tar tr"
                        + " uname";
        environment.put("PATH", new ToolDirectory(folder).path(tools.split(" ")));
        return Outcome.of(folder.resolve("tree"), environment, command);
    }

    private int port() {
        return mirror.getAddress().getPort();
    }

    // With this checksum in the place of those that are published.
    private void makeATree(String checksum) throws IOException {
        Path real = Repository.enclosing().root();
        Path tree = Files.createDirectories(folder.resolve("tree"));
        Files.copy(real.resolve("proglog"), tree.resolve("proglog"));
        String launcher = Files.readString(real.resolve("tools/launcher/launcher.sh"));
        assertThat(launcher).containsPattern(" [0-9a-f]{64} ");
        Files.writeString(
                Files.createDirectories(tree.resolve("tools/launcher")).resolve("launcher.sh"),
                launcher.replaceAll(" [0-9a-f]{64} ", " " + checksum + " "));
    }

    private static String sha256(byte[] bytes) throws NoSuchAlgorithmException {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    }
}
