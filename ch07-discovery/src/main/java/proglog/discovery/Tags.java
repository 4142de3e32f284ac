package proglog.discovery;

import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/// The tags of a member, and the reserved one that says that it leaves.
final class Tags {

    /// The prefix of tags that users cannot set.
    static final String RESERVED = "proglog-";

    /// Set on a member that leaves.
    static final String LEFT = RESERVED + "left";

    private Tags() {}

    static Map<String, String> of(Properties properties) {
        Map<String, String> tags = new TreeMap<>();
        for (String name : properties.stringPropertyNames()) {
            if (!name.startsWith(RESERVED)) {
                tags.put(name, properties.getProperty(name));
            }
        }
        return tags;
    }

    static boolean isLeaving(Properties properties) {
        return properties.containsKey(LEFT);
    }
}
