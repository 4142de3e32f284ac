package proglog.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The first download of Maven. One server of the test plays Central, the mirror and the proxy.
final class MavenHomeTest {

    private static final String ARCHIVE = "/org/apache/maven/apache-maven/1/apache-maven-1-bin.zip";

    @TempDir private Path folder;
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final Map<String, String> demanded = new ConcurrentHashMap<>();
    private HttpServer server;
    private String url;
    private byte[] archive;
    private ToyCheckout toy;

    @BeforeEach
    void startAServer() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry("apache-maven-1/bin/mvn"));
            zip.write("#!/bin/sh\necho the downloaded Maven\n".getBytes(UTF_8));
            zip.putNextEntry(new ZipEntry("apache-maven-1/bin/mvn.cmd"));
        }
        archive = bytes.toByteArray();
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::respond);
        server.start();
        url = "http://127.0.0.1:" + server.getAddress().getPort();
        toy = new ToyCheckout(folder);
        ToyCheckout.write(
                toy.root.resolve(".mvn/wrapper/maven-wrapper.properties"),
                "distributionUrl=%s/central%s\ndistributionSha256Sum=%s\n"
                        .formatted(url, ARCHIVE, MavenHome.digest("SHA-256", archive)));
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void respond(HttpExchange exchange) throws IOException {
        requests.add(exchange.getRequestURI().toString().replace(ARCHIVE, ""));
        int status = exchange.getRequestURI().getPath().startsWith("/empty") ? 404 : 200;
        for (var header : demanded.entrySet()) {
            if (!header.getValue().equals(exchange.getRequestHeaders().getFirst(header.getKey()))) {
                boolean isProxy = header.getKey().startsWith("Proxy");
                status = isProxy ? 407 : 401;
                exchange.getResponseHeaders()
                        .add((isProxy ? "Proxy" : "WWW") + "-Authenticate", "Basic realm=\"ours\"");
            }
        }
        exchange.sendResponseHeaders(status, status == 200 ? archive.length : -1);
        if (status == 200) {
            exchange.getResponseBody().write(archive);
        }
        exchange.close();
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void putsMavenWhereTheWrapperFindsIt() throws Exception {
        settings(mirror("company", "*"));
        Files.copy(Path.of("../../mvnw"), toy.root.resolve("mvnw"));

        install();
        Path wrapper = install();

        ProcessBuilder builder = new ProcessBuilder("sh", wrapper.toString());
        builder.environment().remove("MVNW_REPOURL");
        builder.environment().putAll(toy.variables);
        assertThat(builder.start().inputReader().readLine()).isEqualTo("the downloaded Maven");
        assertThat(requests).containsExactly("/company");
        assertThat(toy.printed()).containsOnlyOnce("downloading Maven, once: " + url + "/company");
    }

    @Test
    void startsMavenWithoutPowerShellOnWindows() {
        Machine machine = toy.on("Windows 11");

        Path program = new MavenHome(machine, toy.root).program(machine.out());

        String hash = MavenHome.digest("SHA-256", (url + "/central" + ARCHIVE).getBytes(UTF_8));
        assertThat(program)
                .exists()
                .isEqualTo(
                        toy.home.resolve(".m2/wrapper/dists/apache-maven-1", hash, "bin/mvn.cmd"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    *;               other;   /first
                    external:*;      other;   /first
                    other , central; other;   /first
                    *;               central; /second
                    *,!central;      other;   /central
                    external:http:*; other;   /central
                    """)
    void choosesTheMirrorAsMavenDoes(String first, String second, String asked) throws IOException {
        settings(
                (mirror("first", first) + mirror("second", second))
                        .replace("</mirrors><mirrors>", ""));

        install();

        assertThat(requests).containsExactly(asked);
    }

    @Test
    void takesCentralFromAnActiveProfile() throws IOException {
        settings(
                """
                <profiles><profile><id>ours</id><repositories>
                  <repository><id>central</id><url>%s/profile</url></repository>
                </repositories></profile></profiles>
                <activeProfiles><activeProfile>ours</activeProfile></activeProfiles>
                """
                        .formatted(url));

        install();

        assertThat(requests).containsExactly("/profile");
    }

    @Test
    void prefersTheWrappersVariable() throws IOException {
        settings(mirror("company", "*"));
        toy.variables.put("MVNW_REPOURL", url + "/named");

        install();

        assertThat(requests).containsExactly("/named");
    }

    @Test
    void logsInAtTheMirror() throws IOException {
        settings(
                mirror("company", "*")
                        + server("<username>zoe</username><password>${env.SECRET}</password>"));
        toy.variables.put("SECRET", "a $ecret");
        demanded.put("Authorization", basic("zoe:a $ecret"));

        install();

        assertThat(requests).containsExactly("/company", "/company");
    }

    @Test
    void sendsTheMirrorsHeaders() throws IOException {
        settings(
                mirror("company", "*")
                        + server(
                                "<configuration><httpHeaders><property><name>Token</name><value>1</value></property></httpHeaders></configuration>"));
        demanded.put("Token", "1");

        install();

        assertThat(requests).containsExactly("/company");
    }

    @Test
    void triesAWrongPasswordOnce() throws IOException {
        settings(
                mirror("company", "*")
                        + server("<username>zoe</username><password>{encrypted}</password>"));
        demanded.put("Authorization", basic("zoe:plain"));

        assertThatThrownBy(this::install).hasMessageContainingAll("(401)", "MVNW_PASSWORD");
        assertThat(requests).hasSize(2);
    }

    @Test
    void goesThroughTheProxy() throws IOException {
        settings(proxy("<username>zoe</username><password>plain</password>"));
        demanded.put("Proxy-Authorization", basic("zoe:plain"));

        install();

        assertThat(requests).containsOnly(url + "/central");
    }

    @ParameterizedTest
    @CsvSource({"<active>false</active>", "<nonProxyHosts>localhost|127.*</nonProxyHosts>"})
    void goesAroundAProxyThatIsNotForTheHost(String element) throws IOException {
        settings(proxy(element));

        install();

        assertThat(requests).containsExactly("/central");
    }

    @ParameterizedTest
    @CsvSource({"localhost,true", "'localhost, 127.0.0.1',false"})
    void heedsTheVariablesOfCurl(String exempt, boolean isProxied) {
        toy.variables.putAll(Map.of("http_proxy", url, "NO_PROXY", exempt));

        install();

        assertThat(requests).containsExactly((isProxied ? url : "") + "/central");
    }

    @Test
    void repeatsNoPartOfAPasswordWithASlash() throws IOException {
        settings(mirror("company", "*").replace("//127", "//zoe:hun/ter2@127"));

        assertThatThrownBy(this::install)
                .hasMessageContaining("%2F")
                .hasMessageNotContainingAny("hun", "ter2");
    }

    @Test
    void namesTheAddressAndTheWayAroundIt() throws IOException {
        settings(mirror("empty", "*").replace("//127", "//zoe:secret@127"));

        assertThatThrownBy(this::install)
                .hasMessageStartingWith("cannot download Maven from %s/empty%s", url, ARCHIVE)
                .hasMessageContainingAll("404", "settings.xml", "MVNW_REPOURL")
                .hasMessageNotContaining("secret");
    }

    @Test
    void namesAMirrorThatIsNoAddress() throws IOException {
        settings(mirror("company", "*").replace(url, "${env.UNSET}"));

        assertThatThrownBy(this::install)
                .hasMessageContainingAll("${env.UNSET}/company", "settings.xml");
    }

    @Test
    void keepsNothingButThePinnedArchive() {
        archive = "<html>Please log in</html>".getBytes(UTF_8);

        assertThatThrownBy(this::install).hasMessageContaining("its checksum is not the one in");
        assertThat(toy.home.resolve(".m2/wrapper")).doesNotExist();
    }

    @Test
    void namesSettingsThatAreNoXml() throws IOException {
        settings("<mirrors>");

        assertThatThrownBy(this::install).hasMessageMatching("cannot read .*settings.xml: .*");
    }

    private Path install() {
        Machine machine = toy.on("Linux");
        return new MavenHome(machine, toy.root).program(machine.out());
    }

    // With a byte order mark, as Notepad saves it.
    private void settings(String elements) throws IOException {
        Files.writeString(
                toy.home.resolve(".m2/settings.xml"),
                "\uFEFF<settings xmlns=\"http://maven.apache.org/SETTINGS/1.0.0\">%s</settings>"
                        .formatted(elements));
    }

    private String mirror(String id, String of) {
        return "<mirrors><mirror><id>%s</id><mirrorOf>%s</mirrorOf><url>%s/%s/</url></mirror></mirrors>"
                .formatted(id, of, url, id);
    }

    private static String server(String elements) {
        return "<servers><server><id>company</id>%s</server></servers>".formatted(elements);
    }

    private String proxy(String elements) {
        return "<proxies><proxy><host>127.0.0.1</host><port>%s</port>%s</proxy></proxies>"
                .formatted(server.getAddress().getPort(), elements);
    }

    private static String basic(String login) {
        return "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8));
    }
}
