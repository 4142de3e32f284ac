package proglog.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import proglog.HostPort;
import proglog.named.Topics;

/// The nodes of the cluster under the numbers that Kafka's protocol needs. Immutable.
///
/// A node has the number with which its name ends: `node-2` is broker 2. Without one, or if another
/// name ends alike, it has a hash of its name.
record Brokers(List<Topics.Broker> nodes) {

    private static final Pattern NUMBERED = Pattern.compile("(?:.*\\D)?(\\d{1,6})");
    private static final int FIRST_HASH = 1_000_000;
    private static final int HASHES = 1_000_000_000;

    int id(String node) {
        Optional<Integer> number = number(node);
        boolean isShared =
                nodes.stream()
                        .anyMatch(other ->
                                !other.name().equals(node) && number(other.name()).equals(number));
        return number.filter(_ -> !isShared).orElse(FIRST_HASH + Math.floorMod(hash(node), HASHES));
    }

    private static Optional<Integer> number(String node) {
        return Optional.of(NUMBERED.matcher(node))
                .filter(Matcher::matches)
                .map(found -> Integer.parseInt(found.group(1)));
    }

    private static long hash(String node) {
        CRC32C sum = new CRC32C();
        sum.update(node.getBytes(UTF_8));
        return sum.getValue();
    }

    /// Those that clients are told of. A node that is cut off names the others all the same, or its
    /// clients would never ask one of them.
    List<Topics.Broker> listed() {
        boolean isCutOff = nodes.stream().filter(Topics.Broker::isUp).count() * 2 <= nodes.size();
        return nodes.stream()
                .filter(node -> !node.address().isEmpty() && (node.isUp() || isCutOff))
                .toList();
    }

    /// The rack of `node`, which is its zone; null without one, as in Kafka's protocol.
    @Nullable String rack(String node) {
        return nodes.stream()
                .filter(one -> one.name().equals(node) && !one.zone().isEmpty())
                .map(Topics.Broker::zone)
                .findAny()
                .orElse(null);
    }

    /// Where clients reach `node`, if it is listed.
    Optional<HostPort> address(String node) {
        return listed().stream()
                .filter(one -> one.name().equals(node))
                .findAny()
                .map(one -> HostPort.parse(one.address()));
    }
}
