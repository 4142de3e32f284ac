package proglog.topics.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.ReplicaReport;

/// The nodes join in the order in which a test adds them.
final class DifferencesTest {

    private static final String USERS = "users file";

    private final NavigableMap<String, NodeReport> reports = new TreeMap<>();
    private final Differences differences = new Differences(reports);

    private void add(String node, String name, String value, boolean hasReplica) {
        NodeReport.Builder report =
                NodeReport.newBuilder()
                        .putCommonConfig(name, value)
                        .setFirstStartMillis(reports.size());
        if (hasReplica) {
            report.putReplicas("log", ReplicaReport.getDefaultInstance());
        }
        reports.put(node, report.build());
    }

    private List<String> differing() {
        return reports.keySet().stream().filter(node -> !differences.of(node).isEmpty()).toList();
    }

    @Test
    void theMinorityDiffersAndNoDigestIsShown() {
        add("a", USERS, "111", true);
        add("b", USERS, "222", true);
        add("c", USERS, "222", true);

        assertThat(differing()).containsExactly("a");
        assertThat(differences.of("a").get(USERS))
                .startsWith("the users file of a differs from that of b, c,")
                .doesNotContain("111", "222");
    }

    @Test
    void inATieTheLaterNodeDiffers() {
        add("z", USERS, "111", true);
        add("a", USERS, "", true);

        assertThat(differing()).containsExactly("a");
        assertThat(differences.of("a").get(USERS))
                .startsWith("the users file is missing on a, but present on z,");
    }

    @Test
    void nodesWithoutReplicasCannotOutvoteTheOthers() {
        add("a", USERS, "", true);
        add("b", USERS, "111", false);
        add("c", USERS, "111", false);

        assertThat(differing()).containsExactly("b", "c");
        assertThat(differences.of("b").get(USERS)).contains("present on b, but missing on a");
    }

    @Test
    void showsBothValuesOfASetting() {
        add("a", "kafka-auto-create", "0", false);
        add("b", "kafka-auto-create", "3", false);

        assertThat(differences.of("b").get("kafka-auto-create"))
                .startsWith("kafka-auto-create is 3 on b, but 0 on a;");
    }

    @Test
    void nodesOfOtherVersionsAndNodesThatAreDownDoNotDiffer() {
        reports.put("earlier", NodeReport.getDefaultInstance());
        add("a", USERS, "111", true);
        add("later", "a-new-setting", "1", true);

        assertThat(differing()).isEmpty();
        assertThat(differences.of("down")).isEmpty();
    }
}
