package proglog.launcher;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/// What the user's `settings.xml` says about how to reach Maven Central. Immutable.
///
/// Maven's own reader cannot do this, because Maven is not there yet.
record MavenSettings(Machine machine, Optional<Node> document) {

    private static final String CENTRAL = "central";
    private static final Pattern OPTION = Pattern.compile("(?:^|\\s)(?:-s|--settings)[ =]+(\\S+)");
    private static final Pattern PROPERTY = Pattern.compile("\\$\\{(env\\.)?([^}]+)}");

    record Repository(String id, String url) {}

    record Login(String user, String password) {}

    record Proxy(String host, int port, Optional<Login> login) {}

    /// Where the user's settings are, or would be. Maven ignores `HOME`, but its wrapper does not.
    static Path file(Machine machine) {
        Matcher option = OPTION.matcher(machine.variable("MAVEN_ARGS").orElse(""));
        Path inHome = machine.home().resolve(".m2").resolve("settings.xml");
        Path ofJava = Path.of(System.getProperty("user.home"), ".m2", "settings.xml");
        if (option.find()) {
            return Path.of(option.group(1));
        }
        return Files.exists(inHome) || !Files.exists(ofJava) ? inHome : ofJava;
    }

    static MavenSettings read(Machine machine) {
        Path file = file(machine);
        if (!Files.exists(file)) {
            return new MavenSettings(machine, Optional.empty());
        }
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            DocumentBuilder parser = factory.newDocumentBuilder();
            parser.setErrorHandler(new DefaultHandler()); // prints nothing
            return new MavenSettings(
                    machine, Optional.of(parser.parse(file.toFile()).getDocumentElement()));
        } catch (IOException | ParserConfigurationException | SAXException e) {
            throw LaunchException.notBuilt("cannot read %s: %s".formatted(file, e.getMessage()));
        }
    }

    /// The repository that replaces Maven Central: a mirror of its id, a mirror whose patterns
    /// match it, or an active profile's repository of that id.
    Optional<Repository> central() {
        List<Node> mirrors = all("mirrors/mirror").toList();
        return Stream.of(
                        mirrors.stream().filter(one -> text(one, "mirrorOf").equals(CENTRAL)),
                        mirrors.stream().filter(one -> mirrorsCentral(text(one, "mirrorOf"))),
                        all("profiles/profile")
                                .filter(this::isActive)
                                .flatMap(profile -> below(profile, "repositories/repository"))
                                .filter(one -> text(one, "id").equals(CENTRAL)))
                .flatMap(candidates -> candidates)
                .findFirst()
                .map(one -> new Repository(text(one, "id"), text(one, "url")));
    }

    private static boolean mirrorsCentral(String patterns) {
        List<String> each = List.of(patterns.split("\\s*,\\s*", -1));
        return !each.contains("!" + CENTRAL)
                && Stream.of(CENTRAL, "*", "external:*").anyMatch(each::contains);
    }

    private boolean isActive(Node profile) {
        return text(profile, "activation/activeByDefault").equals("true")
                || all("activeProfiles/activeProfile")
                        .anyMatch(one -> text(one).equals(text(profile, "id")));
    }

    Optional<Login> login(String id) {
        return server(id).flatMap(this::loginOf);
    }

    /// The headers of requests to the repository `id`, such as one with a token.
    Map<String, String> headers(String id) {
        Map<String, String> headers = new LinkedHashMap<>();
        server(id).stream()
                .flatMap(server -> below(server, "configuration/httpHeaders/property"))
                .forEach(header -> headers.put(text(header, "name"), text(header, "value")));
        return headers;
    }

    private Optional<Node> server(String id) {
        return all("servers/server").filter(one -> text(one, "id").equals(id)).findFirst();
    }

    private Optional<Login> loginOf(Node owner) {
        return Optional.of(new Login(text(owner, "username"), text(owner, "password")))
                .filter(login -> !login.user().isEmpty());
    }

    /// The active proxy for `address`. As in Maven, a proxy for http serves https, too.
    Optional<Proxy> proxy(URI address) {
        List<Node> active =
                all("proxies/proxy")
                        .filter(one -> !text(one, "active").equals("false"))
                        .filter(one -> !isExempt(address, text(one, "nonProxyHosts")))
                        .toList();
        return Stream.of(address.getScheme(), "http", "")
                .flatMap(scheme ->
                        active.stream()
                                .filter(one -> text(one, "protocol").equalsIgnoreCase(scheme)))
                .findFirst()
                .map(one -> new Proxy(text(one, "host"), port(text(one, "port")), loginOf(one)));
    }

    private int port(String text) {
        if (!text.matches("\\d{0,5}")) {
            throw LaunchException.notBuilt(
                    "the proxy's port in %s is '%s', which is no port"
                            .formatted(file(machine), text));
        }
        return text.isEmpty() ? 8080 : Integer.parseInt(text);
    }

    private static boolean isExempt(URI address, String hosts) {
        return Stream.of(hosts.split("\\s*[|,]\\s*", -1))
                .map(host -> "(?i)\\Q" + host.replace("*", "\\E.*\\Q") + "\\E")
                .anyMatch(String.valueOf(address.getHost())::matches);
    }

    private Stream<Node> all(String path) {
        return document.stream().flatMap(settings -> below(settings, path));
    }

    private static Stream<Node> below(Node parent, String path) {
        Stream<Node> found = Stream.of(parent);
        for (String name : path.split("/", -1)) {
            found =
                    found.flatMap(MavenSettings::children)
                            .filter(one -> one.getNodeName().equals(name));
        }
        return found;
    }

    private static Stream<Node> children(Node parent) {
        NodeList children = parent.getChildNodes();
        return IntStream.range(0, children.getLength()).mapToObj(children::item);
    }

    private String text(Node parent, String path) {
        return below(parent, path).findFirst().map(this::text).orElse("");
    }

    // Expands ${env.NAME} and Java's system properties.
    private String text(Node element) {
        return PROPERTY.matcher(element.getTextContent().strip())
                .replaceAll(name ->
                        Matcher.quoteReplacement(
                                name.group(1) == null
                                        ? System.getProperty(name.group(2), name.group())
                                        : machine.variable(name.group(2)).orElse(name.group())));
    }
}
