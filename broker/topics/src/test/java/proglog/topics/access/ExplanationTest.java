package proglog.topics.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What `acl check` says.
final class ExplanationTest {

    private static final ClusterAcl ACL =
            TestRules.acl(
                    TestRules.parse(
                            "User:* logs/pay* consume",
                            "bob logs/payroll deny all",
                            "eve logs/payroll deny describe",
                            "ann logs/* all",
                            "ann logs/a deny write from 10.0.0.7",
                            "CN=joe,O=shop groups/a read",
                            "bob logs/b create",
                            "bob logs/b alter"));

    private static Explanation check(String request) {
        return Explanation.ofRequest(ACL, "n1", TestRules.line(request));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "ann logs/b manage | allowed by the stored rule 'ann logs/* all'",
                "bob logs/pay describe | allowed by the stored rule 'User:* logs/pay* consume'",
                "bob logs/payroll consume | denied by the stored rule 'bob logs/payroll deny all'",
                "eve logs/payroll describe | denied by the stored rule 'eve logs/payroll deny"
                        + " describe'",
                "bob logs/b manage | denied because no rule allows delete, alter-configs",
                "bob logs/pay all | denied because no rule allows write and because no rule allows"
                        + " create, delete, alter, alter-configs",
                "ann logs/a produce from 10.0.0.7 | denied by the stored rule 'ann logs/a deny"
                        + " produce from 10.0.0.7'",
                "ann logs/secrets read | denied by the policy file of n1",
                "root logs/a consume | allowed by the policy file of n1 (root, logs/*, consume)",
                "User:CN=joe,O=shop groups/a consume | allowed by the stored rule 'CN=joe,O=shop"
                        + " groups/a consume'",
                "joe groups/a consume | denied because no rule allows read"
            })
    void namesTheRuleThatDecides(String request, String expected) {
        Explanation found = check(request);

        assertThat(
                        (found.isAllowed() ? "allowed " : "denied ")
                                + String.join(" and ", found.reasons(found.isAllowed())))
                .isEqualTo(expected);
    }

    @Test
    void notesADenialOfDescribeBesideAnAllowedRequest() {
        assertThat(check("eve logs/payroll consume").isAllowed()).isTrue();
        assertThat(check("eve logs/payroll consume").notes())
                .singleElement()
                .asString()
                .contains("'eve logs/payroll deny describe' denies describe");
    }

    @Test
    void notesTheRulesOfOtherHosts() {
        assertThat(check("ann logs/a produce").notes())
                .singleElement()
                .asString()
                .contains("'ann logs/a deny produce from 10.0.0.7' is for another host");
    }

    @Test
    void aNarrowerDenialSpoilsARequestForAllNamesButNoRuleForThem() {
        String all = "ann logs/* produce from 10.0.0.7";

        assertThat(check(all).isAllowed()).isFalse();
        assertThat(Explanation.ofRule(ACL, "n1", TestRules.line(all)).isAllowed()).isTrue();
    }

    @Test
    void rejectsAPrefix() {
        assertThatThrownBy(() -> check("ann logs/a* read")).hasMessageContaining("one name");
    }
}
