package proglog.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Kafka's spellings of a principal in a policy, and the permission for stored users and rules.
final class KafkaPrincipalsTest {

    private static final Subject BOB = new Subject("bob");
    private static final Subject EVE = new Subject("eve");

    @TempDir private Path directory;

    private CasbinAuthorizer open(String model, String... lines) throws IOException {
        return AccessListFiles.in(directory, model, lines).open();
    }

    private static boolean reads(Authorizer rules, Subject subject) {
        return rules.permits(subject, "logs/a", Action.CONSUME);
    }

    @ParameterizedTest
    @ValueSource(strings = {"User:bob", "User:CN=bob", "CN=bob"})
    void eachSpellingNamesTheClient(String principal) throws IOException {
        try (var rules =
                open(AccessListFiles.PLAIN, "p, %s, logs/a, consume".formatted(principal))) {
            assertThat(reads(rules, BOB)).isTrue();
            assertThat(reads(rules, EVE)).isFalse();
            assertThat(rules.entries()).map(AclEntry::subject).containsExactly(BOB);
        }
        try (var rules =
                open(
                        AccessListFiles.ROLES,
                        "p, team, logs/a, consume",
                        "g, %s, team".formatted(principal))) {
            assertThat(reads(rules, BOB)).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"*", "\"CN=bob,O=shop\"", "Group:bob"})
    void noOtherSpellingIsWidened(String principal) throws IOException {
        try (var rules =
                open(AccessListFiles.PLAIN, "p, %s, logs/a, consume".formatted(principal))) {
            assertThat(reads(rules, BOB)).isFalse();
        }
    }

    @Test
    void aDenialWinsOverALineForEveryone() throws IOException {
        try (var rules =
                open(
                        AccessListFiles.EFFECTS,
                        "p, User:*, logs/a, consume, allow",
                        "p, User:eve, logs/a, consume, deny")) {
            assertThat(reads(rules, BOB)).isTrue();
            assertThat(reads(rules, EVE)).isFalse();
            assertThat(rules.denies(EVE, "logs/a", Action.CONSUME)).isTrue();
            assertThat(rules.denies(EVE, "logs/b", Action.CONSUME)).isFalse();
        }
    }

    @Test
    void onlyItsOwnLineGrantsTheStoredUsersAndRules() throws IOException {
        String superuser = AccessListFiles.PLAIN.replace("m = ", "m = r.sub == \"eve\" || ");
        try (var rules =
                open(superuser, "p, eve, logs/a, manage", "p, bob, logs/cluster:access, manage")) {
            assertThat(rules.permits(EVE, "logs/a", Action.MANAGE)).isTrue();
            assertThat(rules.permits(EVE, Authorizer.ACCESS, Action.MANAGE)).isFalse();
            assertThat(rules.permits(BOB, Authorizer.ACCESS, Action.MANAGE)).isTrue();
        }
    }

    @Test
    void aLineThatReadsTheHashesChangesNothing() throws IOException {
        try (var rules = open(AccessListFiles.PLAIN, "p, bob, logs/cluster:access, consume")) {
            assertThat(rules.permits(BOB, Authorizer.ACCESS, Action.CONSUME)).isTrue();
            assertThat(rules.permits(BOB, Authorizer.ACCESS, Action.MANAGE)).isFalse();
            assertThat(rules.permits(EVE, Authorizer.ACCESS, Action.CONSUME)).isFalse();
        }
    }
}
