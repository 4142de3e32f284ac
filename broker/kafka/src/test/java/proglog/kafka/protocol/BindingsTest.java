package proglog.kafka.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.requests.CreateAclsRequest;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.topics.v1.RuleEntry;

final class BindingsTest {

    private static AclBinding binding(
            String principal, String host, PatternType pattern, AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "orders", pattern),
                new AccessControlEntry(principal, host, AclOperation.READ, permission));
    }

    private static AclBinding allow(String principal) {
        return binding(principal, "*", PatternType.LITERAL, AclPermissionType.ALLOW);
    }

    @ParameterizedTest
    @CsvSource({"*, LITERAL, ALLOW", "'', PREFIXED, ALLOW", "127.0.0.1, LITERAL, DENY"})
    void aBindingIsListedAsItWasCreated(
            String host, PatternType pattern, AclPermissionType permission) {
        AclBinding binding = binding("User:ann", host, pattern, permission);

        RuleEntry rule = Bindings.rule(CreateAclsRequest.aclCreation(binding));

        assertThat(Bindings.of(rule)).contains(binding);
        assertThat(rule.getHost().isEmpty()).as("for every host").isEqualTo(host.equals("*"));
    }

    @Test
    void rejectsWhatKafkaRejects() {
        var valid = CreateAclsRequest.aclCreation(allow("User:ann"));

        for (var invalid :
                List.of(
                        valid.duplicate().setPrincipal("ann"),
                        valid.duplicate().setResourcePatternType(PatternType.MATCH.code()),
                        valid.duplicate().setPermissionType(AclPermissionType.ANY.code()))) {
            assertThatThrownBy(() -> Bindings.rule(invalid))
                    .isInstanceOf(InvalidRequestException.class);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "User:ann, User:CN=ann, true",
        "User:ann, User:bob, false",
        "User:ann, Group:ann, false",
        "'User:CN=ann,O=a', 'User:CN=ann,O=b', false"
    })
    void aFilterMatchesEachSpellingOfItsPrincipal(String wanted, String stored, boolean matches) {
        assertThat(Bindings.matches(allow(wanted).toFilter(), allow(stored))).isEqualTo(matches);
        assertThat(Bindings.matches(AclBindingFilter.ANY, allow(stored))).isTrue();
    }
}
