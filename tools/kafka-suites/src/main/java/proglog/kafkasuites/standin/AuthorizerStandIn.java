package proglog.kafkasuites.standin;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.server.authorizer.AclCreateResult;
import org.apache.kafka.server.authorizer.AclDeleteResult;
import org.apache.kafka.server.authorizer.AclDeleteResult.AclBindingDeleteResult;
import org.apache.kafka.server.authorizer.Authorizer;

/// The stored rules behind the interface of Kafka's authorizer, by the requests of a super user.
record AuthorizerStandIn(Admin admin) implements StandIn {

    static Authorizer of(Cluster cluster) {
        return StandIn.of(Authorizer.class, new AuthorizerStandIn(cluster.clients().admin()));
    }

    @Override
    public Object call(String method, Object[] arguments)
            throws ExecutionException, InterruptedException {
        return switch (method) {
            case "acls" -> list((AclBindingFilter) arguments[0]);
            case "createAcls" -> create(each(arguments[1], AclBinding.class));
            case "deleteAcls" -> delete(each(arguments[1], AclBindingFilter.class));
            default -> throw new NeedsInternals("Authorizer." + method);
        };
    }

    // Kafka's super users need no bindings, so a test expects none of the policy file.
    private List<AclBinding> list(AclBindingFilter filter)
            throws ExecutionException, InterruptedException {
        return admin.describeAcls(filter).values().get().stream()
                .filter(one -> !one.entry().principal().equals("User:" + Credentials.ROOT))
                .toList();
    }

    private List<CompletableFuture<AclCreateResult>> create(List<AclBinding> bindings)
            throws ExecutionException, InterruptedException {
        admin.createAcls(bindings).all().get();
        return bindings.stream()
                .map(_ -> CompletableFuture.completedFuture(AclCreateResult.SUCCESS))
                .toList();
    }

    private List<CompletableFuture<AclDeleteResult>> delete(List<AclBindingFilter> filters)
            throws ExecutionException, InterruptedException {
        var deleted = admin.deleteAcls(filters).all().get();
        return filters.stream()
                .map(filter ->
                        deleted.stream().filter(filter::matches).map(AclBindingDeleteResult::new))
                .map(results ->
                        CompletableFuture.completedFuture(new AclDeleteResult(results.toList())))
                .toList();
    }

    private static <T> List<T> each(Object list, Class<T> type) {
        return ((List<?>) list).stream().map(type::cast).toList();
    }
}
