package proglog.topics.catalogue;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import proglog.security.Authorizer;
import proglog.text.VisibleText;
import proglog.topics.v1.PartitionEntry;

/// The names of partitions. The first partition of the topic `orders` is called `orders`; the
/// further ones are `orders:1`, `orders:2`, and so on, without a gap.
public final class PartitionNames {

    /// The partition in which consumer groups are stored. It is not a topic.
    public static final String GROUPS = "kafka:groups";

    /// The number of partitions that can be named.
    public static final int MAX_PARTITIONS = 10_000;

    // Kafka's tools would read a user's records in these topics as Kafka's own formats.
    private static final Set<String> RESERVED =
            Set.of(
                    "__consumer_offsets",
                    "__transaction_state",
                    "__share_group_state",
                    "__cluster_metadata");

    private static final int MAX_TOPIC_CHARACTERS = 249;
    private static final int MAX_INDEX_DIGITS = 4;

    /// Orders partitions by topic, and `orders:2` before `orders:10`.
    public static final Comparator<String> ORDER =
            Comparator.comparing(PartitionNames::topic).thenComparingInt(PartitionNames::index);

    private PartitionNames() {}

    // Requests and comparators call this class for each partition, so it uses no regular
    // expression.
    public static boolean isTopic(String name) {
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            boolean isLetter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
            if (!isLetter && !isDigit(c) && c != '.' && c != '-' && c != '_') {
                return false;
            }
        }
        return !name.isEmpty()
                && name.length() <= MAX_TOPIC_CHARACTERS
                && !name.equals(".")
                && !name.equals("..");
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }

    public static void require(String name) {
        if (isTopic(topic(name)) || name.equals(GROUPS)) {
            return;
        }
        int colon = name.indexOf(':');
        if (colon > 0 && isTopic(name.substring(0, colon))) {
            throw new IllegalArgumentException(
                    "'%s' names no partition: partition 0 is called just '%2$s', and the next ones '%2$s:1', '%2$s:2', and so on"
                            .formatted(VisibleText.brief(name), name.substring(0, colon)));
        }
        throw new IllegalArgumentException(
                "'%s' is not a valid topic name: use 1 to 249 letters, digits, dots, hyphens and underscores"
                        .formatted(VisibleText.brief(name)));
    }

    /// Rejects the name of a new `topic` if Kafka reserves it. A stored topic may have such a name.
    public static void requireUnreserved(String topic) {
        if (RESERVED.contains(topic)) {
            throw RejectionReason.INVALID_REQUEST.exception(
                    "Kafka reserves the name '%s' for an internal topic; choose another name"
                            .formatted(topic));
        }
    }

    /// The topic of which `name` is a partition.
    public static String topic(String name) {
        return index(name) == 0 ? name : name.substring(0, name.indexOf(':'));
    }

    /// The object of `name` in the ACL.
    public static String object(String name) {
        return name.equals(GROUPS) ? Authorizer.GROUPS + "*" : Authorizer.LOGS + topic(name);
    }

    /// The index of the partition `name` in its topic.
    public static int index(String name) {
        int first = name.indexOf(':') + 1;
        int digits = name.length() - first;
        if (first < 2 || digits < 1 || digits > MAX_INDEX_DIGITS || name.charAt(first) == '0') {
            return 0;
        }
        for (int i = first; i < name.length(); i++) {
            if (!isDigit(name.charAt(i))) {
                return 0;
            }
        }
        return Integer.parseInt(name, first, name.length(), 10);
    }

    public static String of(String topic, int index) {
        return index == 0 ? topic : topic + ":" + index;
    }

    /// The partitions of `topic` among `partitions`, in order.
    public static List<PartitionEntry> partitions(
            String topic, Map<String, PartitionEntry> partitions) {
        return partitions(topic, name -> Optional.ofNullable(partitions.get(name)));
    }

    /// The same among the partitions that `find` knows by name.
    public static List<PartitionEntry> partitions(
            String topic, Function<String, Optional<PartitionEntry>> find) {
        List<PartitionEntry> found = new ArrayList<>();
        for (Optional<PartitionEntry> partition = find.apply(topic);
                partition.isPresent();
                partition = find.apply(of(topic, found.size()))) {
            found.add(partition.get());
        }
        return found;
    }
}
