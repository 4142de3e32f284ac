package proglog.named;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.named.v1.RuleEntry;
import proglog.named.v1.RuleEntry.Operation;

/// Which rules get a warning, and which need nodes that read denials.
final class RuleChecksTest {

    private static final RuleEntry READ = TestRules.parse("app groups/a read").getFirst();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "User:CN=app logs/a* manage | false",
                "app * all | false",
                "app * consume | false",
                "app * cluster-action | true",
                "app * delete | true",
                "app logs/a deny read | true",
                "app logs/a read from ::1 | true",
                "CN=app,O=shop logs/a read | true",
                "app logs/cluster:access consume | true"
            })
    void onlyARuleThatEarlierNodesWouldMisreadNeedsTheFormat(String line, boolean expected) {
        assertThat(TestRules.parse(line))
                .allMatch(rule -> RuleChecks.needsDenialsFormat(rule) == expected);
    }

    @Test
    void earlierNodesCannotListEveryBindingOfKafka() {
        assertThat(
                        List.of(
                                READ.toBuilder().setPrincipal("Group:app").build(),
                                READ.toBuilder()
                                        .setOperation(Operation.OPERATION_CLUSTER_ACTION)
                                        .build(),
                                READ.toBuilder()
                                        .setResource(RuleEntry.Resource.RESOURCE_USER)
                                        .build()))
                .allMatch(RuleChecks::needsDenialsFormat)
                .allMatch(rule -> RuleLines.show(List.of(rule)).size() == 1);
    }

    private static String warnings(RuleEntry.Builder rule) {
        return RuleChecks.warnings(rule.build()).toList().toString();
    }

    @Test
    void warnsOfWhatARuleDoesNotDo() {
        assertThat(RuleChecks.warnings(READ)).isEmpty();
        assertThat(warnings(READ.toBuilder().setPrincipal("User:anonymous")))
                .contains("in capitals");
        assertThat(warnings(READ.toBuilder().setPrincipal("User:app\r")))
                .contains("control character");
        assertThat(warnings(READ.toBuilder().setName("a "))).contains("a space at an end");
        assertThat(warnings(READ.toBuilder().setPrincipal("Group:app")))
                .contains("matches no client");
        assertThat(warnings(READ.toBuilder().setHost("a.example"))).contains("matches no client");
        assertThat(RuleChecks.warnings(READ.toBuilder().setHost("10.0.0.0/8").build())).isEmpty();
    }

    @Test
    void warnsOfANewAdministratorAndListsItAsOne() {
        List<RuleEntry> all = TestRules.parse("app * all");

        assertThat(warnings(all.getFirst().toBuilder()))
                .contains("may now change all users and rules");
        assertThat(RuleLines.show(all))
                .containsExactly(TestRules.line("app logs/cluster:access all"));
    }
}
