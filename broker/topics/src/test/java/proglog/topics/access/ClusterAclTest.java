package proglog.topics.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_CREATE;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_DESCRIBE;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_READ;
import static proglog.topics.v1.RuleEntry.Resource.RESOURCE_TOPIC;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.Subject;
import proglog.topics.catalogue.Catalogue;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.Registry;
import proglog.topics.v1.RuleEntry;
import proglog.topics.v1.RuleEntry.Operation;
import proglog.topics.v1.RuleEntry.Resource;
import proglog.topics.v1.RuleLine;

/// What stored rules allow beside a policy file.
final class ClusterAclTest {

    private static final Subject APP = new Subject("app");

    private static final Subject ROOT = new Subject("root");

    private static List<RuleEntry> rules(String... lines) {
        return TestRules.parse(lines);
    }

    private static ClusterAcl acl(List<RuleEntry> rules) {
        return TestRules.acl(rules);
    }

    private static ClusterAcl from(ClusterAcl acl, String host, String... certificate) {
        return acl.from(new Origin(Network.parse(host), Stream.of(certificate).findAny(), true));
    }

    @ParameterizedTest
    @CsvSource({
        "app logs/ab write, WRITE DESCRIBE",
        "User:CN=app logs/a* consume, READ DESCRIBE",
        "User:* logs/* create, CREATE",
        "app * create, ''",
        "app logs/ab describe, DESCRIBE",
        "app logs/ab AlterConfigs, ALTER_CONFIGS DESCRIBE_CONFIGS",
        "app logs/a all, ''",
        "app groups/ab all, ''",
        "other logs/ab all, ''"
    })
    void aRuleAllowsOnlyWhatKafkaImplies(String line, String expected) {
        ClusterAcl acl = acl(rules(line));

        assertThat(
                        Stream.of(Operation.values())
                                .filter(one -> acl.allows(APP, RESOURCE_TOPIC, "ab", one))
                                .map(one -> one.name().replace("OPERATION_", "")))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(expected.split(" ")).filter(one -> !one.isEmpty()).toList());
    }

    @Test
    void anActionNeedsAllItsOperations() {
        List<RuleEntry> manage = rules("app logs/a manage");

        assertThat(acl(manage).permits(APP, "logs/a", Action.MANAGE)).isTrue();
        assertThat(acl(manage.subList(1, manage.size())).permits(APP, "logs/a", Action.MANAGE))
                .isFalse();
        assertThat(RuleLines.show(manage)).map(RuleLine::getAction).containsExactly("manage");
    }

    @Test
    void theFilesDenialWins() {
        ClusterAcl acl = acl(rules("app logs/* all"));

        assertThat(acl.permits(APP, "logs/a", Action.CONSUME)).isTrue();
        assertThat(acl.permits(APP, "logs/secrets", Action.CONSUME)).isFalse();
        assertThat(acl.allows(APP, RESOURCE_TOPIC, "secrets", OPERATION_DESCRIBE)).isFalse();
    }

    @Test
    void aStoredDenialWinsOverEveryRuleAndImpliesNothing() {
        ClusterAcl acl = acl(rules("User:* logs/* all", "User:* logs/pay* deny read"));

        for (Subject subject : List.of(APP, ROOT)) {
            assertThat(acl.permits(subject, "logs/payroll", Action.CONSUME)).isFalse();
            assertThat(acl.allows(subject, RESOURCE_TOPIC, "pay", OPERATION_READ)).isFalse();
            assertThat(acl.allows(subject, RESOURCE_TOPIC, "pay", OPERATION_DESCRIBE)).isTrue();
            assertThat(acl.permits(subject, "logs/payroll", Action.PRODUCE)).isTrue();
            assertThat(acl.permits(subject, "logs/pa", Action.CONSUME)).isTrue();
        }
    }

    @Test
    void aDenialOfOneOperationDeniesItsAction() {
        ClusterAcl acl = acl(rules("root logs/a deny delete"));

        assertThat(acl.permits(ROOT, "logs/a", Action.MANAGE)).isFalse();
        assertThat(acl.allows(ROOT, RESOURCE_TOPIC, "a", OPERATION_CREATE)).isTrue();
    }

    @Test
    void aDenialOfDescribeDeniesNoOtherOperation() {
        ClusterAcl acl = acl(rules("app logs/a all", "app logs/a deny describe"));

        assertThat(acl.permits(APP, "logs/a", Action.CONSUME)).isTrue();
        assertThat(acl.allows(APP, RESOURCE_TOPIC, "a", OPERATION_READ)).isTrue();
    }

    @Test
    void aDenialOnOneNameDeniesARequestForAllNames() {
        ClusterAcl acl = acl(rules("app groups/* read", "app groups/secret deny read"));

        assertThat(acl.permits(APP, "groups/*", Action.CONSUME)).isFalse();
        assertThat(acl.permits(APP, "groups/other", Action.CONSUME)).isTrue();
    }

    @Test
    void noStoredDenialLocksOutTheAdministratorOfThePolicyFile() {
        ClusterAcl acl =
                acl(
                        rules(
                                "app * alter",
                                "app logs/cluster:access consume",
                                "User:* logs/cluster:access deny all"));

        assertThat(acl.permits(APP, Authorizer.ACCESS, Action.CONSUME)).isFalse();
        assertThat(acl.permits(APP, Authorizer.ACCESS, Action.MANAGE)).isFalse();
        assertThat(acl.permits(ROOT, Authorizer.ACCESS, Action.MANAGE)).isTrue();
    }

    @Test
    void aRuleForAHostAppliesOnlyThere() {
        ClusterAcl acl =
                acl(
                        rules(
                                "app logs/a read from ::1",
                                "app logs/b read",
                                "app logs/b deny read from 10.0.0.7"));

        assertThat(from(acl, "0:0:0:0:0:0:0:1").permits(APP, "logs/a", Action.CONSUME)).isTrue();
        assertThat(from(acl, "10.0.0.7").permits(APP, "logs/a", Action.CONSUME)).isFalse();
        assertThat(from(acl, "10.0.0.7").permits(APP, "logs/b", Action.CONSUME)).isFalse();
        assertThat(from(acl, "10.0.0.8").permits(APP, "logs/b", Action.CONSUME)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.1, true",
        "10.1.0.1, false",
        "11.0.0.1, false",
        "2001:db8::1, true",
        "2001:db9::1, false"
    })
    void aRuleForANetworkAppliesInIt(String client, boolean expected) {
        ClusterAcl acl =
                from(
                        acl(
                                rules(
                                        "app logs/a write from 10.0.0.0/8",
                                        "app logs/a write from 2001:db8::/32",
                                        "app logs/* deny write from 10.1.0.0/16")),
                        client);

        assertThat(acl.permits(APP, "logs/a", Action.PRODUCE)).isEqualTo(expected);
        assertThat(Permissions.of(acl, APP).has(Need.PRODUCER_ID)).isEqualTo(expected);
    }

    @Test
    void withoutAnOriginOnlyTheDenialsOfHostsApply() {
        ClusterAcl acl =
                acl(
                        rules(
                                "app logs/a read from ::1",
                                "app logs/b read",
                                "app logs/b deny read from 10.0.0.7"));

        assertThat(acl.permits(APP, "logs/a", Action.CONSUME)).isFalse();
        assertThat(acl.permits(APP, "logs/b", Action.CONSUME)).isFalse();
    }

    @Test
    void aDistinguishedNameNeedsTheWholeCertificate() {
        ClusterAcl acl = acl(rules("User:CN=app,OU=shop logs/a read"));

        assertThat(from(acl, "::1", "CN=app,OU=shop").permits(APP, "logs/a", Action.CONSUME))
                .isTrue();
        assertThat(from(acl, "::1", "CN=app,OU=bank").permits(APP, "logs/a", Action.CONSUME))
                .isFalse();
        assertThat(from(acl, "::1").permits(APP, "logs/a", Action.CONSUME)).isFalse();
    }

    @Test
    void aRuleThatGrantsNothingOpensNothing() {
        RuleEntry read = rules("app logs/* read").getFirst();
        ClusterAcl acl =
                from(
                        acl(
                                List.of(
                                        read.toBuilder().setDenies(true).setName("a").build(),
                                        read.toBuilder().setPrincipal("Group:app").build(),
                                        read.toBuilder().setHost("localhost").build(),
                                        read.toBuilder()
                                                .setResource(Resource.RESOURCE_CLUSTER)
                                                .setName(Permission.CLUSTER_NAME)
                                                .build(),
                                        read.toBuilder()
                                                .setResource(Resource.RESOURCE_USER)
                                                .build())),
                        "127.0.0.1");

        assertThat(acl.permits(APP, Authorizer.ANYTHING, Action.CONSUME)).isFalse();
        assertThat(acl.permits(APP, "logs/b", Action.CONSUME)).isFalse();
        assertThat(acl.permits(new Subject("Group:app"), "logs/b", Action.CONSUME)).isFalse();
        assertThat(acl.permits(APP, Authorizer.ACCESS, Action.CONSUME)).isFalse();
    }

    @Test
    void createOnTheClusterCreatesEveryTopicThatTheFileDoesNotDeny() {
        ClusterAcl acl = acl(rules("app * create", "app logs/a deny create"));

        assertThat(acl.allowsOnClusterOrTopic(APP, "a", OPERATION_CREATE)).isTrue();
        assertThat(acl.allowsOnClusterOrTopic(APP, "secrets", OPERATION_CREATE)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "app logs/a write, true",
        "app logs/a read, false",
        "app logs/a write;app logs/a deny write, false",
        "app logs/a* write;app logs/a deny write, true",
        "app logs/ab* write;app logs/a* deny all, false",
        "app logs/* write;app logs/a* deny write, true",
        "app logs/a write;User:* logs/* deny write, false"
    })
    void findsWhetherSomeTopicMayBeWritten(String lines, boolean expected) {
        assertThat(writesSomeTopic(acl(rules(lines.split(";"))))).isEqualTo(expected);
    }

    @Test
    void findsAnExistingTopicThatOnlyTheFilesMatcherOpens() {
        Authorizer matcher =
                new Authorizer() {
                    @Override
                    public boolean permits(Subject subject, String object, Action action) {
                        return object.equals(ANYTHING) || object.matches("logs/(orders|pay)");
                    }

                    @Override
                    public long generation() {
                        return 0;
                    }
                };

        assertThat(
                        writesSomeTopic(
                                new ClusterAcl(
                                        matcher,
                                        () -> AccessVersion.EMPTY,
                                        () -> Stream.of("pay"))))
                .isTrue();
        assertThat(
                        writesSomeTopic(
                                new ClusterAcl(
                                        matcher,
                                        () -> AccessVersion.EMPTY,
                                        () -> Stream.of("other"))))
                .isFalse();
    }

    private static boolean writesSomeTopic(ClusterAcl acl) {
        return acl.isSomeTopicOpen(
                APP, Action.PRODUCE, name -> acl.permits(APP, "logs/" + name, Action.PRODUCE));
    }

    @Test
    void onlyAStoredDescribeOnTheClusterListsEverything() {
        ClusterAcl acl = acl(rules("app * inspect"));

        assertThat(acl.listsEverything(APP)).isTrue();
        assertThat(acl.listsEverything(ROOT)).isFalse();
    }

    @Test
    void onlyAlterOnTheClusterChangesUsersAndRules() {
        assertThat(acl(rules("app logs/* all")).permits(APP, Authorizer.ACCESS, Action.MANAGE))
                .isFalse();
        assertThat(acl(rules("app * alter")).permits(APP, Authorizer.ACCESS, Action.MANAGE))
                .isTrue();
        assertThat(acl(rules("app * all")).permits(APP, "*", Action.CONSUME)).isFalse();
    }

    @Test
    void aStarInsideALiteralNameIsNoPattern() {
        RuleEntry rule = rules("app logs/a read").getFirst().toBuilder().setName("a*").build();

        assertThat(acl(List.of(rule)).permits(APP, "logs/ab", Action.CONSUME)).isFalse();
        assertThat(RuleChecks.warnings(rule))
                .singleElement()
                .asString()
                .contains("can never match");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "app logs/*-eu consume",
                "app topics/a consume",
                "app groups/a write",
                "app logs/ consume",
                "* logs/a consume",
                "Group:app logs/a consume",
                "CN=a,shop logs/a consume",
                "app logs/a consume from localhost",
                "app logs/a consume from 10.1",
                "app logs/a consume from 10.0.0.0/33"
            })
    void rejectsALineThatWouldNotDoWhatItSays(String line) {
        assertThatThrownBy(() -> rules(line)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void usesOnlyDenialsBeforeTheCatalogueIsCurrent() {
        Catalogue catalogue = new Catalogue(() -> {});
        AtomicBoolean isLoaded = new AtomicBoolean();
        StoredAccess stored =
                new StoredAccess(
                        catalogue,
                        isLoaded::get,
                        () -> {
                            throw new AssertionError();
                        });
        ClusterAcl acl = stored.beside(TestRules.FILE);
        Registry granting =
                Registry.newBuilder()
                        .setRevision(3)
                        .addAllRules(rules("app logs/a consume", "root logs/a deny consume"))
                        .build();

        catalogue.learn(CatalogueState.newBuilder().setRegistry(granting).build());
        assertThat(acl.permits(APP, "logs/a", Action.CONSUME)).isFalse();
        assertThat(acl.permits(ROOT, "logs/a", Action.CONSUME)).isFalse();
        assertThat(acl.permits(ROOT, "logs/b", Action.CONSUME)).isTrue();
        isLoaded.set(true);
        assertThat(acl.permits(APP, "logs/a", Action.CONSUME)).isTrue();
        long generation = acl.generation();

        catalogue.learn(
                CatalogueState.newBuilder()
                        .setRegistry(Registry.newBuilder().setRevision(5))
                        .build());
        assertThat(acl.generation()).isNotEqualTo(generation);
        assertThat(acl.permits(APP, "logs/a", Action.CONSUME)).isFalse();
    }

    @Test
    void aFullRegistryMayStillShrink() {
        Registry full = Registry.newBuilder().setSecret("x".repeat(StoredAccess.MAX_BYTES)).build();
        Registry fuller = full.toBuilder().addAllRules(rules("app logs/a read")).build();

        StoredAccess.requireRoom(fuller, full);
        assertThatThrownBy(() -> StoredAccess.requireRoom(full, fuller))
                .hasMessageContaining("delete some");
    }
}
