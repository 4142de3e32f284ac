package proglog.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
    @ValueSource(strings = {"CN=*.bob", "\"CN=bob,O=shop\""})
    void noOtherSpellingIsWidened(String principal) throws IOException {
        try (var rules =
                open(AccessListFiles.PLAIN, "p, %s, logs/a, consume".formatted(principal))) {
            assertThat(reads(rules, BOB)).isFalse();
        }
    }

    private static Subject holder(String distinguishedName) {
        return PrincipalName.subject(new X500Principal(distinguishedName));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "CN=bob | bob |",
                "CN=bob, O=shop | bob | CN=bob,O=shop",
                "C=DE+CN=bob | bob | C=DE+CN=bob",
                "CN=bob, CN=Users, DC=corp | CN=bob,CN=Users,DC=corp | CN=bob,CN=Users,DC=corp",
                "UID=bob, DC=corp | UID=bob,DC=corp | UID=bob,DC=corp",
                "CN=User:* | CN=User:* | CN=User:*",
                "CN=\"UID=bob,DC=corp\" | CN=UID\\=bob\\,DC\\=corp | CN=UID\\=bob\\,DC\\=corp",
                "'' | (no name) |"
            })
    void onlyACertificateWithOneCommonNameHasAShortName(
            String certificate, String name, String whole) {
        for (Subject subject :
                List.of(holder(certificate), PrincipalName.subject("User:" + certificate))) {
            assertThat(subject.name()).isEqualTo(name);
            assertThat(subject.distinguishedName()).isEqualTo(Optional.ofNullable(whole));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"CN=bob, O=shop", "CN=bob,CN=Users,DC=corp", "O=Smith\\, Sons"})
    void aLineForADistinguishedNameMatchesOnlyThatCertificate(String name) throws IOException {
        try (var rules =
                open(AccessListFiles.PLAIN, "p, \"User:%s\", logs/a, consume".formatted(name))) {
            assertThat(reads(rules, holder(name))).isTrue();
            assertThat(reads(rules, holder("CN=bob,O=bank"))).isFalse();
            assertThat(reads(rules, holder("CN=bob"))).isFalse();
            assertThat(rules.entries())
                    .map(entry -> entry.subject().name())
                    .containsExactly(new X500Principal(name).getName());
        }
    }

    @Test
    void aDenialForEitherNameOfACertificateWins() throws IOException {
        try (var rules =
                open(
                        AccessListFiles.EFFECTS,
                        "p, bob, logs/a, consume, allow",
                        "p, \"CN=bob,O=bank\", logs/a, consume, deny",
                        "p, \"CN=eve,O=shop\", logs/a, consume, allow",
                        "p, eve, logs/a, consume, deny")) {
            assertThat(reads(rules, holder("CN=bob,O=shop"))).isTrue();
            assertThat(reads(rules, holder("CN=bob,O=bank"))).isFalse();
            assertThat(rules.denies(holder("CN=bob,O=bank"), "logs/a", Action.CONSUME)).isTrue();
            assertThat(reads(rules, holder("CN=eve,O=shop"))).isFalse();
            assertThat(reads(rules, holder("CN=bob,CN=Users"))).isFalse();
        }
    }

    @Test
    void aPatternForShortNamesIsNotTriedOnTheRestOfACertificate() throws IOException {
        try (var rules = open(AccessListFiles.PATTERNS, "p, .*-admin, logs/a, consume")) {
            assertThat(reads(rules, holder("CN=db-admin,O=shop"))).isTrue();
            assertThat(reads(rules, holder("CN=bob,O=db-admin"))).isFalse();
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
