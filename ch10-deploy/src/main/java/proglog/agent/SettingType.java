package proglog.agent;

import java.math.BigDecimal;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import proglog.HostPort;
import proglog.consensus.EngineKind;
import proglog.consensus.TimeoutConverter;
import proglog.grpc.cli.TimeSpan;
import proglog.kafka.network.KafkaTls;
import proglog.observability.TelemetryConfig;

/// The types of settings. Each is parsed by the method of its name, which throws
/// `IllegalArgumentException` for invalid text.
public enum SettingType {
    /// Any text.
    TEXT("<text>", "a text"),
    /// A file or a directory.
    PATH("<path>", "a path"),
    /// A fixed port.
    PORT("<port>", "a port from 1 to 65535"),
    /// A port, or 0 for any free one.
    ANY_PORT("<port>", "a port from 0 to 65535"),
    /// A number of nodes.
    COUNT("<n>", "auto, or a number from 1 to 99"),
    /// How many of something there may be.
    LIMIT("<n>", "a number from 0 to 10000"),
    /// A number of bytes.
    BYTES("<bytes>", "a number of bytes, such as 1048576, 64KiB, 16MiB or 2GiB"),
    /// A length of time.
    TIME("<time>", "a duration, such as 250ms, 10s, 5m, 12h or 7d"),
    /// A length of time; a number alone is one of milliseconds.
    TIMEOUT("<time>", "a duration, such as 250ms, 10s, 5m, 12h or 7d"),
    /// On or off.
    SWITCH("true|false", "true or false"),
    /// Texts with commas between them.
    LIST("<a,b>", "a comma-separated list"),
    /// A share.
    RATIO("<0..1>", "a number from 0 to 1"),
    /// A Raft implementation.
    ENGINE("jraft|atomix|course", "jraft, atomix or course"),
    /// A host and port; may be empty.
    PLACE("<host:port>", "host:port"),
    /// An http or https URL; may be empty.
    URL("<url>", "an http or https address, with its whole password if it has one"),
    /// The name of a zone; may be empty.
    ZONE("<name>", "up to 63 letters, digits, dots, hyphens and underscores"),
    /// A number of replicas, or `auto` for as many as this process can hold.
    CAPACITY("<n>|auto", "a number from 0 to 999999999, or auto"),
    /// Whether a client needs a certificate.
    CLIENT_AUTH("required|requested|none", "required, requested or none");

    private static final int MAX_PORT = 65_535;
    private static final int MAX_LIMIT = 10_000; // the partitions of a topic

    private final String label;
    private final String expected;

    SettingType(String label, String expected) {
        this.label = label;
        this.expected = expected;
    }

    /// The placeholder in a command's help: `<port>`.
    public String label() {
        return label;
    }

    /// The expected value, after "must be".
    public String expected() {
        return expected;
    }

    /// `text` without the password or key that it may contain.
    public String withoutSecrets(String text) {
        return this == URL ? TelemetryConfig.withoutSecrets(text) : text;
    }

    /// Whether `text` is valid.
    public boolean accepts(String text) {
        try {
            read(text);
            return true;
        } catch (IllegalArgumentException | ArithmeticException _) {
            return false;
        }
    }

    private Object read(String text) {
        return switch (this) {
            case TEXT, PATH -> text;
            case PORT -> port(text, 1);
            case ANY_PORT -> port(text, 0);
            case COUNT -> text.equals("auto") ? text : count(text);
            case LIMIT -> limit(text);
            case CAPACITY -> text.equals("auto") ? text : capacity(text);
            case BYTES -> bytes(text);
            case TIME -> time(text);
            case TIMEOUT -> timeout(text);
            case SWITCH -> isOn(text);
            case LIST -> list(text);
            case RATIO -> ratio(text);
            case ENGINE -> engine(text);
            case PLACE -> place(text);
            case URL -> url(text);
            case ZONE -> zone(text);
            case CLIENT_AUTH -> clientAuth(text);
        };
    }

    private static int port(String text, int min) {
        int port = Integer.parseInt(text);
        require(port >= min && port <= MAX_PORT);
        return port;
    }

    static int count(String text) {
        require(text.matches("[1-9]\\d?"));
        return Integer.parseInt(text);
    }

    static int limit(String text) {
        require(text.matches("\\d{1,5}") && Integer.parseInt(text) <= MAX_LIMIT);
        return Integer.parseInt(text);
    }

    static int capacity(String text) {
        if (text.equals("auto")) {
            return ReplicaCapacity.ofThisProcess().byDefault();
        }
        require(text.matches("\\d{1,9}"));
        return Integer.parseInt(text);
    }

    static long bytes(String text) {
        return ByteSize.parse(text);
    }

    static Duration time(String text) {
        return text.equals("0")
                ? Duration.ZERO
                : TimeSpan.find(text).orElseThrow(IllegalArgumentException::new);
    }

    static Duration timeout(String text) {
        return TimeoutConverter.find(text).orElseThrow(IllegalArgumentException::new);
    }

    static boolean isOn(String text) {
        require(text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false"));
        return text.equalsIgnoreCase("true");
    }

    static List<String> list(String text) {
        return Arrays.stream(text.split(",", -1))
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .toList();
    }

    static double ratio(String text) {
        // Unlike Double, BigDecimal does not take 1d for a number.
        BigDecimal number = new BigDecimal(text.replaceFirst(" ?%$", ""));
        double ratio = (text.endsWith("%") ? number.scaleByPowerOfTen(-2) : number).doubleValue();
        require(ratio >= 0 && ratio <= 1);
        return ratio;
    }

    static KafkaTls.ClientAuth clientAuth(String text) {
        return KafkaTls.ClientAuth.valueOf(text.toUpperCase(Locale.ROOT));
    }

    private static String engine(String text) {
        return EngineKind.of(text).toString();
    }

    private static String place(String text) {
        require(
                text.isEmpty()
                        || HostPort.find(text)
                                .filter(place -> place.port() > 0 && !place.host().contains("/"))
                                .isPresent());
        return text;
    }

    private static String url(String text) {
        if (!text.isEmpty()) {
            URI address = URI.create(text);
            require(
                    address.getRawAuthority() != null
                            && !text.contains("…") // as `config` prints it
                            && String.valueOf(address.getScheme()).matches("https?"));
        }
        return text;
    }

    private static String zone(String text) {
        require(text.matches("[-A-Za-z0-9._]{0,63}"));
        return text;
    }

    private static void require(boolean holds) {
        if (!holds) {
            throw new IllegalArgumentException();
        }
    }
}
