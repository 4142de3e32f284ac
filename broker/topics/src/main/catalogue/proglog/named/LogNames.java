package proglog.named;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import proglog.named.v1.LogState;
import proglog.security.Authorizer;
import proglog.security.LogText;

/// The names of logs. The log `orders` is the first partition of the topic `orders`; the further
/// ones are `orders:1`, `orders:2`, and so on, without a gap.
final class LogNames {

    /// The log in which consumer groups are stored. It is not a topic.
    static final String GROUPS = "kafka:groups";

    /// The number of partitions that can be named.
    static final int MAX_PARTITIONS = 10_000;

    private static final Pattern TOPIC = Pattern.compile("(?!\\.\\.?$)[-A-Za-z0-9._]{1,249}");
    private static final Pattern PARTITION = Pattern.compile("([^:]+):([1-9]\\d{0,3})");

    /// Orders logs by topic, and `orders:2` before `orders:10`.
    static final Comparator<String> ORDER =
            Comparator.comparing(LogNames::topic).thenComparingInt(LogNames::partition);

    private LogNames() {}

    static boolean isTopic(String name) {
        return TOPIC.matcher(name).matches();
    }

    static void require(String log) {
        if (!isTopic(topic(log)) && !log.equals(GROUPS)) {
            throw new IllegalArgumentException(
                    ("'%s' is not a valid log name: use 1 to 249 letters, digits, dots, hyphens"
                                    + " and underscores")
                            .formatted(LogText.of(log)));
        }
    }

    /// The topic of which `log` is a partition.
    static String topic(String log) {
        Matcher further = PARTITION.matcher(log);
        return further.matches() ? further.group(1) : log;
    }

    /// The object of `log` in the ACL.
    static String object(String log) {
        return log.equals(GROUPS) ? Authorizer.GROUPS + "*" : Authorizer.LOGS + topic(log);
    }

    /// Which partition `log` is.
    static int partition(String log) {
        Matcher further = PARTITION.matcher(log);
        return further.matches() ? Integer.parseInt(further.group(2)) : 0;
    }

    static String of(String topic, int partition) {
        return partition == 0 ? topic : topic + ":" + partition;
    }

    /// The partitions of `topic` among `logs`, in order.
    static List<LogState> partitions(String topic, Map<String, LogState> logs) {
        List<LogState> found = new ArrayList<>();
        for (LogState log = logs.get(topic); log != null; log = logs.get(of(topic, found.size()))) {
            found.add(log);
        }
        return found;
    }
}
