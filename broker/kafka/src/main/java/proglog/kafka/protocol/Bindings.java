package proglog.kafka.protocol;

import java.util.Optional;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import proglog.security.PrincipalName;
import proglog.topics.access.StoredAccess;
import proglog.topics.v1.RuleEntry;

/// Translates between Kafka's ACL bindings and the cluster's rules.
public final class Bindings {

    private static final String ANY_HOST = "*";

    // The stored rule has an empty host for every host, but Kafka's empty host matches none.
    private static final String NO_HOST = "(empty)";

    private Bindings() {}

    /// Empty for a resource that Kafka does not know, such as the default log.
    public static Optional<AclBinding> of(RuleEntry rule) {
        ResourceType type = ResourceType.fromCode((byte) rule.getResourceValue());
        if (type.isUnknown()) {
            return Optional.empty();
        }
        String host = rule.getHost().equals(NO_HOST) ? "" : rule.getHost();
        return Optional.of(
                new AclBinding(
                        new ResourcePattern(
                                type,
                                rule.getName(),
                                rule.getIsPrefix() ? PatternType.PREFIXED : PatternType.LITERAL),
                        new AccessControlEntry(
                                rule.getPrincipal(),
                                rule.getHost().isEmpty() ? ANY_HOST : host,
                                AclOperation.fromCode((byte) rule.getOperationValue()),
                                rule.getDenies()
                                        ? AclPermissionType.DENY
                                        : AclPermissionType.ALLOW)));
    }

    /// The rule that means what `creation` does. Rejects what Kafka rejects.
    public static RuleEntry rule(AclCreation creation) {
        PatternType pattern = PatternType.fromCode(creation.resourcePatternType());
        boolean allows = creation.permissionType() == AclPermissionType.ALLOW.code();
        if (!pattern.isSpecific()
                || (!allows && creation.permissionType() != AclPermissionType.DENY.code())) {
            throw Errors.INVALID_REQUEST.exception(
                    "a binding must be LITERAL or PREFIXED, and ALLOW or DENY");
        }
        String host = creation.host().isEmpty() ? NO_HOST : creation.host();
        RuleEntry rule =
                RuleEntry.newBuilder()
                        .setPrincipal(creation.principal())
                        .setResourceValue(ResourceType.fromCode(creation.resourceType()).code())
                        .setName(creation.resourceName())
                        .setIsPrefix(pattern == PatternType.PREFIXED)
                        .setOperationValue(creation.operation())
                        .setDenies(!allows)
                        .setHost(host.equals(ANY_HOST) ? "" : host)
                        .build();
        try {
            StoredAccess.requireValid(rule);
        } catch (IllegalArgumentException invalid) {
            throw Errors.INVALID_REQUEST.exception(invalid.getMessage());
        }
        return rule;
    }

    /// Whether `filter` matches `binding`, under any spelling of the same principal.
    public static boolean matches(AclBindingFilter filter, AclBinding binding) {
        AccessControlEntryFilter wanted = filter.entryFilter();
        return filter.patternFilter().matches(binding.pattern())
                && new AccessControlEntryFilter(
                                null, wanted.host(), wanted.operation(), wanted.permissionType())
                        .matches(binding.entry())
                && (wanted.principal() == null
                        || plain(wanted.principal()).equals(plain(binding.entry().principal())));
    }

    private static String plain(String principal) {
        try {
            return principal.startsWith("User:")
                    ? "User:" + PrincipalName.of(principal)
                    : principal;
        } catch (IllegalArgumentException _) {
            return principal;
        }
    }
}
