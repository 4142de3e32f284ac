package proglog.kafka.admin;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.CreateAclsResponseData.AclCreationResult;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.message.DeleteAclsResponseData.DeleteAclsFilterResult;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.DeleteAclsResponse;
import org.apache.kafka.common.requests.DescribeAclsResponse;
import proglog.kafka.protocol.Bindings;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.DevAdvice;
import proglog.kafka.protocol.KafkaErrors;
import proglog.topics.access.ClusterAcl;
import proglog.topics.access.Need;
import proglog.topics.access.StoredAccess;
import proglog.topics.v1.AccessChanged;
import proglog.topics.v1.RuleEntry;

/// Lists, creates and deletes the stored rules as Kafka's ACL bindings. The list also has the rules
/// of this node's policy file, which clients cannot change. Thread-safe.
record AclsApi(StoredAccess stored) {

    private static final ApiError OF_FILE =
            new ApiError(
                    Errors.POLICY_VIOLATION,
                    "this binding comes from the acl-policy-file: remove its line from every node's"
                            + " file");

    private static final ApiError WITH_INVALID_DENIAL =
            new ApiError(
                    Errors.INVALID_REQUEST,
                    "this binding was not stored, because a denial in the same request is invalid");

    DescribeAclsResponseData describe(AclBindingFilter filter, Caller caller) {
        caller.require(Need.SEE_CLUSTER);
        ClusterAcl acl = acl(caller);
        var _ = stored.refresh();
        List<AclBinding> found =
                Stream.concat(ofFile(acl), bindings(stored.known().orElseThrow().getRulesList()))
                        .filter(one -> Bindings.matches(filter, one))
                        .distinct()
                        .toList();
        return new DescribeAclsResponseData()
                .setResources(DescribeAclsResponse.aclsResources(found));
    }

    static Stream<AclBinding> ofFile(ClusterAcl acl) {
        return Stream.concat(bindings(acl.ofFile(true)), bindings(acl.ofFile(false)));
    }

    private static Stream<AclBinding> bindings(List<RuleEntry> rules) {
        return rules.stream().flatMap(rule -> Bindings.of(rule).stream());
    }

    /// As in Kafka, an invalid binding does not keep the others from being stored, unless it is a
    /// denial: without that, the others might allow more than their author meant.
    CreateAclsResponseData create(CreateAclsRequestData request, Caller caller) {
        caller.require(Need.CHANGE_ACCESS);
        var _ = acl(caller);
        List<RuleEntry> rules = new ArrayList<>();
        List<ApiError> checks = new ArrayList<>();
        boolean lacksDenial = false;
        for (var creation : request.creations()) {
            checks.add(KafkaErrors.ofTopic(() -> rules.add(Bindings.rule(creation))));
            lacksDenial |=
                    checks.getLast().isFailure()
                            && creation.permissionType() != AclPermissionType.ALLOW.code();
        }
        ApiError storing =
                lacksDenial ? WITH_INVALID_DENIAL : KafkaErrors.ofTopic(() -> add(rules, caller));
        CreateAclsResponseData response = new CreateAclsResponseData();
        for (ApiError check : checks) {
            ApiError error = check.isFailure() ? check : storing;
            response.results()
                    .add(
                            new AclCreationResult()
                                    .setErrorCode(error.error().code())
                                    .setErrorMessage(error.message()));
        }
        return response;
    }

    private void add(List<RuleEntry> rules, Caller caller) {
        AccessChanged changed = stored.add(rules, caller.subject());
        if (rules.stream().anyMatch(RuleEntry::getDenies)) {
            Revocations.requireFinal(changed);
        }
    }

    DeleteAclsResponseData delete(List<AclBindingFilter> filters, Caller caller) {
        caller.require(Need.CHANGE_ACCESS);
        List<AclBinding> fixed = ofFile(acl(caller)).distinct().toList();
        List<AclBinding> deleted = new ArrayList<>();
        ApiError error =
                KafkaErrors.ofTopic(() -> {
                    List<RuleEntry> found =
                            stored.current().getRulesList().stream()
                                    .filter(rule -> matchesAny(filters, rule))
                                    .toList();
                    Revocations.requireFinal(
                            stored.remove(new LinkedHashSet<>(found), caller.subject()));
                    bindings(found).forEach(deleted::add);
                });
        DeleteAclsResponseData response = new DeleteAclsResponseData();
        for (AclBindingFilter filter : filters) {
            var result =
                    new DeleteAclsFilterResult()
                            .setErrorCode(error.error().code())
                            .setErrorMessage(error.message());
            if (error.isSuccess()) {
                deleted.stream()
                        .filter(one -> Bindings.matches(filter, one) && !fixed.contains(one))
                        .forEach(one ->
                                result.matchingAcls()
                                        .add(DeleteAclsResponse.matchingAcl(one, ApiError.NONE)));
                fixed.stream()
                        .filter(one -> Bindings.matches(filter, one))
                        .forEach(one ->
                                result.matchingAcls()
                                        .add(DeleteAclsResponse.matchingAcl(one, OF_FILE)));
            }
            response.filterResults().add(result);
        }
        return response;
    }

    private static boolean matchesAny(List<AclBindingFilter> filters, RuleEntry rule) {
        return Bindings.of(rule)
                .filter(one -> filters.stream().anyMatch(filter -> Bindings.matches(filter, one)))
                .isPresent();
    }

    private static ClusterAcl acl(Caller caller) {
        return caller.rules()
                .map(ClusterAcl::of)
                .orElseThrow(() ->
                        Errors.SECURITY_DISABLED.exception(
                                DevAdvice.choose(
                                        "proglog dev has no ACL; to try one, use a cluster"
                                                + " of proglog up",
                                        "this port has no ACL, because kafka-plaintext is"
                                                + " set; remove that setting to enforce the"
                                                + " ACL")));
    }
}
