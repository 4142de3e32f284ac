package proglog.kafka.network;

import java.net.InetAddress;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import proglog.HostPort;

/// One entry of a list of listeners in Kafka's notation: `NAME://host:port`. Immutable.
///
/// Invalid text is an `IllegalArgumentException`, whose message follows the name of its setting.
///
/// @param name in upper case
/// @param host without brackets; empty if the entry names none
public record ListenerAddress(String name, String host, int port) {

    private static final String IPV6 = "(?:\\p{XDigit}*:){2,}[\\p{XDigit}.]*(?:%[-\\w.]+)?";
    private static final Pattern ENTRY =
            Pattern.compile(
                    "([-\\w]+)://(?:\\[(%1$s)]|(%1$s|[-\\w.]*)):(\\d{1,5})".formatted(IPV6));
    private static final Pattern PAIR = Pattern.compile("([-\\w]+)\\s*:\\s*(\\w+)");
    private static final int MAX_PORT = 65_535;

    /// The entries of a comma-separated list, in their order.
    public static List<ListenerAddress> parseAll(String list) {
        return words(list).stream().map(ListenerAddress::parse).toList();
    }

    private static ListenerAddress parse(String word) {
        Matcher parts = ENTRY.matcher(word);
        if (!parts.matches() || Integer.parseInt(parts.group(4)) > MAX_PORT) {
            throw new IllegalArgumentException(
                    "has '%s', which is not NAME://host:port, such as PLAINTEXT://:9092"
                            .formatted(word));
        }
        return new ListenerAddress(
                parts.group(1).toUpperCase(Locale.ROOT),
                parts.group(parts.group(2) == null ? 3 : 2),
                Integer.parseInt(parts.group(4)));
    }

    /// The protocols by the listeners' names, both in upper case, from `NAME:PROTOCOL,…`.
    public static Map<String, String> parseProtocols(String list) {
        Map<String, String> protocols = new LinkedHashMap<>();
        for (String word : words(list)) {
            Matcher parts = PAIR.matcher(word.toUpperCase(Locale.ROOT));
            if (!parts.matches()) {
                throw new IllegalArgumentException(
                        "has '%s', which is not NAME:PROTOCOL, such as INTERNAL:PLAINTEXT"
                                .formatted(word));
            }
            String earlier = protocols.put(parts.group(1), parts.group(2));
            if (earlier != null && !earlier.equals(parts.group(2))) {
                throw new IllegalArgumentException(
                        "has two protocols for %s; keep one".formatted(parts.group(1)));
            }
        }
        return protocols;
    }

    private static List<String> words(String list) {
        return Arrays.stream(list.split(","))
                .map(String::strip)
                .filter(one -> !one.isEmpty())
                .toList();
    }

    /// Whether a client could call the host: the entry names one, and no wildcard like `0.0.0.0`.
    public boolean isCallable() {
        try {
            return !InetAddress.ofLiteral(host).isAnyLocalAddress();
        } catch (IllegalArgumentException _) { // it is a name
            return !host.isEmpty();
        }
    }

    @Override
    public String toString() {
        return name + "://" + (host.isEmpty() ? ":" + port : new HostPort(host, port));
    }
}
