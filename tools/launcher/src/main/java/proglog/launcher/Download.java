package proglog.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.net.URLDecoder;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import proglog.launcher.MavenSettings.Login;

/// The download of one file from a Maven repository, through the user's proxy and logins.
/// Immutable.
///
/// @param server the repository's id in the settings, if they name it
record Download(Machine machine, MavenSettings settings, URI address, Optional<String> server) {

    private static final int TIMEOUT_MILLIS = 60_000;
    private static final int MAX_BYTES = 100 << 20;

    // Trust stores and proxies, as users give them to Maven's JVM.
    private static final Pattern PROPERTY =
            Pattern.compile("-D((?:javax?\\.net|https?)\\.[\\w.]+)=(?:\"([^\"]*)\"|(\\S*))");

    private static final Pattern SLASH_IN_PASSWORD =
            Pattern.compile("//[^/@\\[:]*:(?!\\d+/)[^/@]*/[^@]*@");

    /// The address without a password.
    String shown() {
        return withoutLogin(address.toString());
    }

    static String withoutLogin(String address) {
        return SLASH_IN_PASSWORD.matcher(address).replaceFirst("//").replaceFirst("//[^/]*@", "//");
    }

    /// Whether a slash in its password would make a part of that the port, which errors repeat.
    static boolean hasSlashInPassword(String address) {
        return SLASH_IN_PASSWORD.matcher(address).find();
    }

    byte[] bytes() {
        applySystemProperties();
        try {
            URLConnection connection = connect();
            if (connection instanceof HttpURLConnection http && http.getResponseCode() != 200) {
                throw failure(rejection(http.getResponseCode()));
            }
            try (InputStream body = connection.getInputStream()) {
                return body.readNBytes(MAX_BYTES);
            }
        } catch (IOException | IllegalArgumentException e) {
            throw failure(withoutLogin(e.toString()));
        }
    }

    private static String rejection(int status) {
        return switch (status) {
            case 401, 403 ->
                    ("the server refuses the login (%s). A password that is encrypted in the"
                         + " settings cannot be read here: set MVNW_USERNAME and MVNW_PASSWORD")
                            .formatted(status);
            case 407 -> "the proxy refuses the login (407)";
            default -> "the server responds with the status " + status;
        };
    }

    /// Names the address, the reason, and the workarounds.
    LaunchException failure(String reason) {
        String through =
                proxy().map(one -> " through %s:%s".formatted(one.host(), one.port())).orElse("");
        return LaunchException.notBuilt(
                "cannot download Maven from %s%s: %s%n%s%nMVNW_REPOURL names another repository for Maven itself."
                        .formatted(shown(), through, reason, Advice.onDownload(reason, machine)));
    }

    private void applySystemProperties() {
        // By default, Java sends no password to a proxy for https. Maven does.
        System.setProperty("jdk.http.auth.tunneling.disabledSchemes", "");
        for (String variable :
                new String[] {
                    "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "MAVEN_OPTS", "_JAVA_OPTIONS"
                }) {
            Matcher found = PROPERTY.matcher(machine.variable(variable).orElse(""));
            while (found.find()) {
                System.setProperty(found.group(1), found.group(found.group(2) == null ? 3 : 2));
            }
        }
    }

    private URLConnection connect() throws IOException {
        Optional<MavenSettings.Proxy> proxy = proxy();
        URLConnection connection =
                proxy.isEmpty()
                        ? address.toURL().openConnection()
                        : address.toURL()
                                .openConnection(
                                        new Proxy(
                                                Proxy.Type.HTTP,
                                                new InetSocketAddress(
                                                        proxy.get().host(), proxy.get().port())));
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        server.ifPresent(id -> settings.headers(id).forEach(connection::setRequestProperty));
        if (connection instanceof HttpURLConnection http) {
            http.setAuthenticator(
                    new Logins(
                            String.valueOf(address.getHost()),
                            login(),
                            proxy.flatMap(MavenSettings.Proxy::login)));
        }
        return connection;
    }

    private Optional<Login> login() {
        return machine.variable("MVNW_USERNAME")
                .flatMap(user ->
                        machine.variable("MVNW_PASSWORD").map(word -> new Login(user, word)))
                .or(() -> server.flatMap(settings::login))
                .or(() -> loginIn(address));
    }

    // The proxy from the settings, or else from the environment variables that curl and wget read.
    private Optional<MavenSettings.Proxy> proxy() {
        if (address.getHost() == null) { // a directory
            return Optional.empty();
        }
        return settings.proxy(address)
                .or(() ->
                        variable(address.getScheme() + "_proxy")
                                .filter(_ -> !isExempt())
                                .flatMap(Download::proxyAt));
    }

    private static Optional<MavenSettings.Proxy> proxyAt(String text) {
        try {
            URI url = URI.create(text.contains("://") ? text : "http://" + text);
            int port = url.getPort() < 0 ? 80 : url.getPort();
            return Optional.ofNullable(url.getHost())
                    .map(host -> new MavenSettings.Proxy(host, port, loginIn(url)));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private boolean isExempt() {
        String host = "." + address.getHost();
        return Stream.of(variable("no_proxy").orElse("").split("\\s*,\\s*", -1))
                .anyMatch(one ->
                        one.equals("*") || host.endsWith(one.replaceFirst("^\\*?\\.?", ".")));
    }

    private Optional<String> variable(String name) {
        return machine.variable(name).or(() -> machine.variable(name.toUpperCase(Locale.ROOT)));
    }

    private static Optional<Login> loginIn(URI url) {
        return Optional.ofNullable(url.getRawUserInfo())
                .map(both -> both.replace("+", "%2B").split(":", 2))
                .filter(both -> both.length == 2)
                .map(both ->
                        new Login(
                                URLDecoder.decode(both[0], UTF_8),
                                URLDecoder.decode(both[1], UTF_8)));
    }

    /// Gives each login only once, because a company's server locks an account after a few wrong
    /// passwords. A host to which the repository redirects gets none.
    private static final class Logins extends Authenticator {

        private final String host;
        private Optional<Login> ofServer;
        private Optional<Login> ofProxy;

        Logins(String host, Optional<Login> ofServer, Optional<Login> ofProxy) {
            this.host = host;
            this.ofServer = ofServer;
            this.ofProxy = ofProxy;
        }

        @Override
        @SuppressWarnings("NullAway") // null declines, and this package has no @Nullable
        protected PasswordAuthentication getPasswordAuthentication() {
            Optional<Login> login = Optional.empty();
            if (getRequestorType() == RequestorType.PROXY) {
                login = ofProxy;
                ofProxy = Optional.empty();
            } else if (host.equalsIgnoreCase(getRequestingHost())) {
                login = ofServer;
                ofServer = Optional.empty();
            }
            return login.map(one ->
                            new PasswordAuthentication(one.user(), one.password().toCharArray()))
                    .orElse(null);
        }
    }
}
