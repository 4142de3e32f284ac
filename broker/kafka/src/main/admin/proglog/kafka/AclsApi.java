package proglog.kafka;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeAclsResponse;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import proglog.security.AclEntry;
import proglog.security.Authorizer;

/// Shows this node's policy file as Kafka's ACL bindings, which clients cannot change.
final class AclsApi {

    private static final String ANY = "*";

    private AclsApi() {}

    static DescribeAclsResponseData describe(AclBindingFilter filter, Caller caller) {
        caller.requireToInspect();
        Authorizer rules = caller.rules().orElseThrow(AclsApi::disabled);
        List<AclBinding> found =
                rules.entries().stream()
                        .flatMap(AclsApi::bindings)
                        .filter(filter::matches)
                        .toList();
        return new DescribeAclsResponseData()
                .setResources(DescribeAclsResponse.aclsResources(found));
    }

    /// The error for a request that creates or deletes bindings.
    static ApiException readOnly(Caller caller) {
        return caller.rules().isEmpty()
                ? disabled()
                : Errors.POLICY_VIOLATION.exception(
                        "ACLs are read-only on this port: edit the acl-policy-file of every node,"
                            + " which reloads it without a restart; a line looks like: p, billing,"
                            + " logs/orders, consume");
    }

    private static ApiException disabled() {
        return Errors.SECURITY_DISABLED.exception(
                DevAdvice.choose(
                        "proglog dev has no ACL; to try one, use a cluster of proglog up",
                        "this port has no ACL, because kafka-plaintext is set; remove that setting"
                                + " to enforce the acl-policy-file"));
    }

    private static Stream<AclBinding> bindings(AclEntry entry) {
        return resource(entry.object()).stream()
                .flatMap(resource ->
                        Operations.of(resource.resourceType(), entry.action()).stream()
                                .map(operation ->
                                        new AclBinding(resource, access(entry, operation))));
    }

    private static AccessControlEntry access(AclEntry entry, AclOperation operation) {
        return new AccessControlEntry(
                "User:" + entry.subject().name(),
                ANY,
                operation,
                entry.isAllowed() ? AclPermissionType.ALLOW : AclPermissionType.DENY);
    }

    private static Optional<ResourcePattern> resource(String object) {
        if (object.equals(Authorizer.EVERYTHING)) {
            return Optional.of(pattern(ResourceType.CLUSTER, Resource.CLUSTER_NAME));
        }
        String name = object.substring(object.indexOf('/') + 1);
        if (object.startsWith(Authorizer.LOGS)) {
            return Optional.of(pattern(ResourceType.TOPIC, name));
        }
        return object.startsWith(Authorizer.GROUPS)
                ? Optional.of(pattern(ResourceType.GROUP, name))
                : Optional.empty();
    }

    // Kafka has no pattern with a star inside, so such a name is shown as the policy spells it.
    private static ResourcePattern pattern(ResourceType type, String name) {
        int star = name.indexOf(ANY);
        return star > 0 && star == name.length() - 1
                ? new ResourcePattern(type, name.substring(0, star), PatternType.PREFIXED)
                : new ResourcePattern(type, name, PatternType.LITERAL);
    }
}
