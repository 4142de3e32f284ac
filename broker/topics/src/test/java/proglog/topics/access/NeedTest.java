package proglog.topics.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Metadata;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.logs.v1.LogInfo;
import proglog.logs.v1.Retention;
import proglog.security.Action;
import proglog.security.Subject;
import proglog.topics.TopicServer;
import proglog.topics.catalogue.PartitionNames;

/// Which rows of the table of permissions a rule opens, and which a denial closes.
final class NeedTest {

    private static final String EVERYTHING =
            "app logs/* all;app groups/* all;app transactions/* all;app * inspect;";

    private static Permissions of(String name, String lines) {
        return Permissions.of(TestRules.acl(TestRules.parse(lines.split(";"))), new Subject(name));
    }

    private static String lost(Permissions before, Permissions after) {
        return Stream.of(Need.values())
                .filter(need -> before.has(need, "a") && !after.has(need, "a"))
                .map(Need::name)
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "logs/a, write, PRODUCE",
        "logs/a, read, CONSUME",
        "logs/a, describe, SEE_TOPIC SEE_EPOCHS FIND_TOPIC_TO_DELETE",
        "logs/a, describe-configs, SEE_TOPIC_SETTINGS SEE_SETTINGS_IN_DESCRIPTION",
        "logs/a, create, CREATE_TOPIC",
        "logs/a, alter-configs, CONFIGURE_TOPIC",
        "logs/a, delete, DELETE_TOPIC DELETE_RECORDS",
        "logs/*, delete, DELETE_TOPIC DELETE_RECORDS",
        "logs/a, alter, GROW_TOPIC MOVE_TOPIC RECOVER_PARTITION MANAGE_POSITIONS ABORT_IN_TOPIC",
        "groups/a, describe, SEE_GROUP",
        "groups/a, read, USE_GROUP",
        "groups/a, delete, DELETE_GROUP",
        "groups/a, describe-configs, SEE_GROUP_SETTINGS",
        "groups/a, alter-configs, CONFIGURE_GROUP",
        "transactions/a, describe, SEE_TRANSACTION",
        "transactions/a, write, TRANSACT",
        "*, describe-configs, SEE_NODE_SETTINGS"
    })
    void aDenialClosesOnlyTheRowsOfItsOperation(String object, String operation, String rows) {
        String denial = "User:* %s deny %s".formatted(object, operation);

        assertThat(lost(of("app", EVERYTHING), of("app", EVERYTHING + denial))).isEqualTo(rows);
    }

    @Test
    void aDenialOfDeleteLeavesThePolicyFileItsOtherOperations() {
        assertThat(lost(of("root", EVERYTHING), of("root", "User:* logs/a* deny delete")))
                .isEqualTo("DELETE_TOPIC DELETE_RECORDS");
    }

    @ParameterizedTest
    @CsvSource({
        "app logs/a deny delete, true, true",
        "app groups/a deny delete, true, true",
        "app logs/a deny alter, false, true",
        "app groups/a deny all, true, false"
    })
    void theBalancerMindsOnlyDenialsOfAlter(String denial, boolean topics, boolean groups) {
        Permissions app = of("app", "app logs/* manage;app groups/* manage;" + denial);

        assertThat(app.hasOnPartition(Need.MOVE_TOPIC, "*")).isEqualTo(topics);
        assertThat(app.hasOnPartition(Need.MOVE_TOPIC, "kafka:groups")).isEqualTo(groups);
    }

    @ParameterizedTest
    @CsvSource({
        "app logs/a deny delete, true, true",
        "app logs/a deny alter-configs, false, true",
        "app logs/prod-* deny alter-configs, false, true",
        "app groups/a deny delete, true, true",
        "app groups/prod-* deny alter-configs, true, false"
    })
    void theHoldOnExpiryMindsEachDenialOfAlterConfigs(
            String denial, boolean topics, boolean groups) {
        for (Permissions caller :
                List.of(
                        of("app", "app logs/* manage;app groups/* manage;" + denial),
                        of("root", denial.replace("app ", "root ")))) {
            assertThat(caller.hasOnPartition(Need.CONFIGURE_TOPIC, "*")).isEqualTo(topics);
            assertThat(caller.hasOnPartition(Need.CONFIGURE_TOPIC, "kafka:groups"))
                    .isEqualTo(groups);
        }
    }

    @Test
    void alterOnATopicGrowsItAndMovesNothing() {
        Permissions app = of("app", "app logs/a alter");

        assertThat(app.hasOnPartition(Need.GROW_TOPIC, "a:3")).isTrue();
        assertThat(app.has(Need.MOVE_TOPIC, "a")).isFalse();
        assertThat(app.has(Need.MOVE_SOME_TOPIC)).isFalse();
        assertThat(app.has(Need.RECOVER_PARTITION, "a")).isFalse();
    }

    // The actions that format 7 has required of each method.
    @ParameterizedTest
    @CsvSource({
        "produce, Produce ProduceStream AppendIf DescribeLog GetServers ListLogs ListGroups",
        "consume, Consume ConsumeStream GetOffsets SavePosition GetPosition ListPositions"
                + " DeletePosition ResetGroup DeleteGroup DescribeLog GetServers ListLogs",
        "manage, CreateLog ConfigureLog DeleteLog MoveLog RecoverLog TrimLog DescribeLog GetServers"
    })
    void anActionStillGrantsItsMethods(String action, String methods) {
        Permissions stored = of("app", "app logs/a " + action);
        for (String partition : List.of("a", "a:2", "kafka:groups", "")) {
            String object = partition.isEmpty() ? "*" : PartitionNames.object(partition);
            Permissions ofFile =
                    Permissions.by((asked, one) ->
                            (asked.equals(object) || asked.equals("(any log)"))
                                    && one.policyName().equals(action));
            for (String method : methods.split(" ", -1)) {
                Need need = FirstRows.ofCall("logs.v1.Logs/" + method, partition).orElseThrow();

                assertThat(ofFile.hasOnPartition(need, partition)).as(method).isTrue();
                assertThat(stored.hasOnPartition(need, "a")).as(method).isTrue();
            }
        }
        assertThat(stored.has(Need.SEE_SETTINGS_IN_DESCRIPTION, "a")).isTrue();
    }

    @Test
    void noRuleOnTopicsOrOnTheClusterOpensTheGroupsOrTheDefaultLog() {
        Permissions app = of("app", "app logs/* all;app * delete;app * create");

        for (Need need :
                List.of(Need.CONSUME, Need.SEE_TOPIC, Need.DELETE_TOPIC, Need.MOVE_TOPIC)) {
            assertThat(app.hasOnPartition(need, "kafka:groups")).isFalse();
            assertThat(app.hasOnPartition(need, "")).isFalse();
        }
        assertThat(of("app", "app groups/* all").has(Need.DISCARD_GROUPS)).isFalse();
    }

    @Test
    void aDescriptionHasTheSettingsOnlyForThoseWhoMaySeeThem() {
        LogInfo whole =
                LogInfo.newBuilder()
                        .setName("a:1")
                        .setRetention(Retention.newBuilder().setBytes(7))
                        .putSettings("cleanup.policy", "compact")
                        .build();

        assertThat(of("app", "app logs/a read").shown(whole)).isEqualTo(whole);
        assertThat(of("app", "app logs/a describe").shown(whole))
                .isEqualTo(LogInfo.newBuilder().setName("a:1").setHidesSettings(true).build());
    }

    @ParameterizedTest
    @CsvSource({
        "GET, /metrics, INSPECT_NODE",
        "GET, /metrics/more, CONSUME",
        "POST, /metrics, PRODUCE",
        "GET, /console/settings, SEE_NODE_SETTINGS",
        "GET, /console/state, CONSUME",
        "GET, /console/topics, CONSUME",
        "GET, /console/topics/*, SEE_TOPIC",
        "GET, /console/topics/*/records, CONSUME",
        "POST, /console/topics/*/records, PRODUCE",
        "GET, *, CONSUME"
    })
    void aPathHasTheRowOfItsLongestRoute(String method, String path, Need expected) {
        assertThat(Need.ofRoute(method, path)).isEqualTo(expected);
    }

    @Test
    void aLaterPartitionIsCreatedByGrowingItsTopic() {
        assertThat(FirstRows.ofCall("logs.v1.Logs/CreateLog", "a")).contains(Need.CREATE_TOPIC);
        assertThat(FirstRows.ofCall("logs.v1.Logs/CreateLog", "a:1")).contains(Need.GROW_TOPIC);
    }

    @ParameterizedTest
    @CsvSource({
        "named.v1.Access/ChangeUser, logs/cluster:access, MANAGE",
        "named.v1.Access/ListAccess, (any log), CONSUME",
        "named.v1.Balancer/Cancel, logs/*, MANAGE",
        "agent.v1.Agent/Backup, *, CONSUME"
    })
    void theAuditLogGetsTheObjectAndTheActionOfACall(String method, String object, Action first) {
        assertThat(TopicServer.object(method, new Metadata())).isEqualTo(object);
        assertThat(TopicServer.actions().get(method)).startsWith(first);
    }
}
