package proglog.kafka;

import static proglog.named.v1.RuleEntry.Resource.RESOURCE_DEFAULT_LOG;

import com.google.protobuf.ProtocolMessageEnum;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;
import proglog.named.StoredAccess;
import proglog.named.v1.RuleEntry;
import proglog.named.v1.RuleEntry.Operation;
import proglog.named.v1.RuleEntry.Resource;

/// Translates between Kafka's ACL bindings and the cluster's rules.
final class Bindings {

    private static final String ANY_HOST = "*";

    private Bindings() {}

    /// The rules as bindings, without those of the default log, which Kafka does not know.
    static Stream<AclBinding> of(List<RuleEntry> rules, AclPermissionType permission) {
        return rules.stream()
                .filter(rule -> rule.getResource() != RESOURCE_DEFAULT_LOG)
                .map(rule ->
                        new AclBinding(
                                new ResourcePattern(
                                        ResourceType.fromCode((byte) rule.getResourceValue()),
                                        rule.getName(),
                                        rule.getIsPrefix()
                                                ? PatternType.PREFIXED
                                                : PatternType.LITERAL),
                                new AccessControlEntry(
                                        rule.getPrincipal(),
                                        ANY_HOST,
                                        AclOperation.fromCode((byte) rule.getOperationValue()),
                                        permission)));
    }

    /// The rule for a binding that allows something.
    static RuleEntry rule(AclBinding binding) {
        return RuleEntry.newBuilder()
                .setPrincipal(binding.entry().principal())
                .setResourceValue(binding.pattern().resourceType().code())
                .setName(binding.pattern().name())
                .setIsPrefix(binding.pattern().patternType() == PatternType.PREFIXED)
                .setOperationValue(binding.entry().operation().code())
                .build();
    }

    /// The rule that means exactly what `asked` does. Rejects a binding for which there is none.
    static RuleEntry exactRule(AclCreation asked) {
        ResourceType type = ResourceType.fromCode(asked.resourceType());
        AclOperation operation = AclOperation.fromCode(asked.operation());
        PatternType pattern = PatternType.fromCode(asked.resourcePatternType());
        require(
                asked.permissionType() == AclPermissionType.ALLOW.code(),
                "only the permission type ALLOW is supported; what no rule allows is denied");
        require(asked.host().equals(ANY_HOST), "only the host * is supported");
        require(pattern.isSpecific(), "a pattern must be LITERAL or PREFIXED");
        require(
                isKnown(Resource.forNumber(type.code())),
                "the resource type %s is not supported".formatted(type));
        require(
                isKnown(Operation.forNumber(operation.code())),
                "the operation %s is not supported".formatted(operation));
        RuleEntry rule =
                rule(
                        new AclBinding(
                                new ResourcePattern(type, asked.resourceName(), pattern),
                                new AccessControlEntry(
                                        asked.principal(),
                                        ANY_HOST,
                                        operation,
                                        AclPermissionType.ALLOW)));
        try {
            StoredAccess.requireValid(rule);
        } catch (IllegalArgumentException invalid) {
            throw Errors.INVALID_REQUEST.exception(invalid.getMessage());
        }
        return rule;
    }

    private static boolean isKnown(@Nullable ProtocolMessageEnum value) {
        return value != null && value.getNumber() != 0;
    }

    private static void require(boolean holds, String problem) {
        if (!holds) {
            throw Errors.INVALID_REQUEST.exception(problem);
        }
    }
}
