package proglog.named;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static proglog.named.v1.RuleEntry.Operation.OPERATION_DESCRIBE;
import static proglog.named.v1.RuleEntry.Resource.RESOURCE_TOPIC;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.named.v1.CatalogueState;
import proglog.named.v1.Registry;
import proglog.named.v1.RuleEntry;
import proglog.named.v1.RuleEntry.Operation;
import proglog.named.v1.RuleLine;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.Subject;

/// What stored rules allow beside a policy file.
final class ClusterAclTest {

    private static final Subject APP = new Subject("app");

    /// Allows nothing, and denies everything on one topic.
    private static final class DeniesSecrets implements Authorizer {
        @Override
        public boolean permits(Subject subject, String object, Action action) {
            return false;
        }

        @Override
        public boolean denies(Subject subject, String object, Action action) {
            return object.equals("logs/secrets");
        }

        @Override
        public long generation() {
            return 1;
        }
    }

    private static List<RuleEntry> rules(String line) {
        List<String> words = List.of(line.split(" "));
        return RuleLines.parse(
                RuleLine.newBuilder()
                        .setPrincipal(words.get(0))
                        .setObject(words.get(1))
                        .setAction(words.get(2))
                        .build());
    }

    private static ClusterAcl acl(List<RuleEntry> rules) {
        AccessVersion version = AccessVersion.of(Registry.newBuilder().addAllRules(rules).build());
        return new ClusterAcl(new DeniesSecrets(), () -> version);
    }

    @ParameterizedTest
    @CsvSource({
        "app logs/ab write, WRITE DESCRIBE",
        "User:CN=app logs/a* consume, READ DESCRIBE",
        "User:* logs/* create, CREATE",
        "app * create, CREATE",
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
        assertThat(RuleLines.warning(rule)).get().asString().contains("can never match");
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
                "CN=app,O=shop logs/a consume"
            })
    void rejectsWhatItCannotHonour(String line) {
        assertThatThrownBy(() -> rules(line)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void usesNoRuleBeforeTheCatalogueIsCurrent() {
        Catalogue catalogue = new Catalogue(() -> {});
        AtomicBoolean isLoaded = new AtomicBoolean();
        StoredAccess stored =
                new StoredAccess(
                        catalogue,
                        isLoaded::get,
                        () -> {
                            throw new AssertionError();
                        });
        ClusterAcl acl = stored.beside(new DeniesSecrets());
        Registry granting =
                Registry.newBuilder()
                        .setRevision(3)
                        .addAllRules(rules("app logs/a consume"))
                        .build();

        catalogue.learn(CatalogueState.newBuilder().setRegistry(granting).build());
        assertThat(acl.permits(APP, "logs/a", Action.CONSUME)).isFalse();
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
