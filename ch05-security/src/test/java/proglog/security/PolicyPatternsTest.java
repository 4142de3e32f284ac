package proglog.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.LoggedLines;

/// A line grants what it appears to, or the policy is rejected.
final class PolicyPatternsTest {

    private static final String EXACT = "r.obj == p.obj";

    /// The matcher that clusters with topics have on their disks.
    private static final String STARS =
            "(r.obj == p.obj || (p.obj != \"*\" && keyMatch(r.obj, p.obj)))";

    private static final String MODEL = AccessListFiles.PLAIN.replace(EXACT, STARS);
    private static final String SOUND = "p, root, logs/*, consume";

    @TempDir private Path directory;

    @ParameterizedTest
    @CsvSource({
        "logs/*-public, logs/news-public, logs/salaries",
        "logs/*-public, logs/-public, logs/news-public-not",
        "groups/*-x, groups/a/b-x, groups/*",
        "logs/a*b*, logs/a-b-c, logs/a-c",
        "logs/ab*ba, logs/abba, logs/aba",
        "logs/a.*, logs/a.b, logs/axb",
        "logs/shop-*, logs/shop-, logs/shop",
        "*-public, logs/a-public, *",
        "*/orders, groups/orders, logs/salaries",
        "groups/*, groups/*, logs/x"
    })
    void aStarStandsForAnyTextAndTheRestCounts(String pattern, String granted, String other)
            throws IOException {
        String line = "p, eve, %s, consume".formatted(pattern);
        AccessListFiles files = AccessListFiles.in(directory, MODEL, SOUND);
        try (CasbinAuthorizer reloaded = files.open()) {
            files.write(SOUND, line);
            reloaded.reload();
            try (CasbinAuthorizer started = files.open()) {
                for (Authorizer rules : List.of(started, reloaded)) {
                    assertThat(reads(rules, "eve", granted)).isTrue();
                    assertThat(reads(rules, "eve", other)).isFalse();
                }
            }
        }
        assertThat(warnings(MODEL, line)).isEmpty();
    }

    @Test
    void listsTheEntriesThatTakeEffectWithTheMembersOfRoles() throws IOException {
        String model =
                AccessListFiles.EFFECTS
                        .replace(EXACT, STARS)
                        .replace("r.sub == p.sub", "g(r.sub, p.sub)")
                        .replace("[policy_effect]", "[role_definition]\ng = _, _\n[policy_effect]");
        String[] lines = {
            "p, staff, */news, consume, allow", "g, eve, staff", "p, eve, groups/*, consume, deny"
        };
        try (CasbinAuthorizer rules = AccessListFiles.in(directory, model, lines).open()) {
            assertThat(rules.entries())
                    .containsExactlyInAnyOrder(
                            new AclEntry(new Subject("staff"), "logs/news", Action.CONSUME, true),
                                    new AclEntry(
                                            new Subject("staff"),
                                            "groups/news",
                                            Action.CONSUME,
                                            true),
                            new AclEntry(new Subject("eve"), "logs/news", Action.CONSUME, true),
                                    new AclEntry(
                                            new Subject("eve"), "groups/*", Action.CONSUME, false));
        }
    }

    @Test
    void theSameHoldsForSubjectsActionsAndDenials() throws IOException {
        String model =
                AccessListFiles.EFFECTS
                        .replace(EXACT, STARS)
                        .replace("r.sub == p.sub", "keyMatch(r.sub, p.sub)")
                        .replace("r.act == p.act", "keyMatch(r.act, p.act)");
        String[] lines = {"p, *-ops, logs/*, *sume, allow", "p, *, logs/*-secret, *, deny"};

        try (CasbinAuthorizer rules = AccessListFiles.in(directory, model, lines).open()) {
            assertThat(reads(rules, "eu-ops", "logs/news")).isTrue();
            assertThat(reads(rules, "eve", "logs/news")).isFalse();
            assertThat(reads(rules, "eu-ops", "logs/top-secret")).isFalse();
            assertThat(rules.permits(new Subject("eu-ops"), "logs/news", Action.MANAGE)).isFalse();
        }
        assertThat(warnings(model, lines)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "eve, logs/orders/*, consume     | can never match: write logs/orders,",
                "eve, logs/orders:1, consume     | can never match: write logs/orders,",
                "eve, logs/*:1, consume          | can never match: write logs/*,",
                "eve, logs/kafka:groups, consume | can never match: write groups/*",
                "eve, logs/order?, consume       | can never match: write one line for each log",
                "eve, logs/, consume             | can never match: write one line for each log",
                "eve, logs/.., consume           | can never match: write one line for each log",
                "eve, groups/, consume           | can never match: write a name of 1 to 255",
                "eve, topics/*-x, consume        | can never match: write logs/*-x,",
                "eve, logs/orders, inspect       | can never match: write one of produce, consume,"
                        + " manage",
                "eve, groups/billing, produce    | can never match: write one of consume, manage",
                "eve, *, manage                  | can never match: write logs/* or groups/*",
                "Group:ops, logs/orders, consume | Group:ops matches no client",
                "team-*, logs/orders, consume       | a * in a subject is no pattern",
                "*, *, consume                   | a * in a subject is no pattern"
            })
    void rejectsAPolicyWithALineThatMatchesNothing(String line, String advice) {
        assertRejected("policy.csv:3: " + advice, MODEL, "# readers", SOUND, "p, " + line);
    }

    @Test
    void rejectsALineThatTheModelMisreads() {
        String ignoresDenials = MODEL.replace("p = sub, obj, act", "p = sub, obj, act, eft");
        String ignoresObjects = AccessListFiles.PLAIN.replace(EXACT + " && ", "");

        assertRejected(
                ":2: denies nothing",
                ignoresDenials,
                SOUND + ", allow",
                "p, root, logs/a, consume, deny");
        assertRejected(":1: also matches other objects", ignoresObjects, "p, eve, logs/a, consume");
        assertRejected(
                ":2: a * in a subject", AccessListFiles.ROLES, "p, all, *, consume", "g, *, all");
    }

    @Test
    void acceptsWhatOnlyLooksLikeSuchALine() throws IOException {
        String regular = AccessListFiles.PLAIN.replace(EXACT, "regexMatch(r.obj, p.obj)");

        assertThat(warnings(AccessListFiles.PATTERNS, "p, worker-.*, *, prod*")).isEmpty();
        assertThat(warnings(MODEL, "p, CN=*.example.com, logs/a, consume")).isEmpty();
        assertThat(warnings(AccessListFiles.ROLES, "p, Group:ops, *, consume", "g, eve, Group:ops"))
                .isEmpty();
        try (var rules =
                AccessListFiles.in(directory, regular, "p, eve, logs/a.*[0-9], consume").open()) {
            assertThat(reads(rules, "eve", "logs/a-7")).isTrue();
        }
    }

    private void assertRejected(String reason, String model, String... policy) {
        assertThatThrownBy(() -> AccessListFiles.in(directory, model, policy).open())
                .isInstanceOf(AccessListException.class)
                .hasMessageContaining(reason);
    }

    private List<String> warnings(String model, String... policy) throws IOException {
        try (LoggedLines logged = LoggedLines.of(PolicyParser.class.getName())) {
            AccessListFiles.in(directory, model, policy).open().close();
            return logged.lines().stream()
                    .filter(line -> line.contains(directory.toString()))
                    .toList();
        }
    }

    private static boolean reads(Authorizer rules, String subject, String object) {
        return rules.permits(new Subject(subject), object, Action.CONSUME);
    }
}
