package proglog.topics.access;

import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.security.Authorizer;
import proglog.security.Subject;
import proglog.text.VisibleText;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.cluster.Mandate;

/// Checks a gRPC call in its handler: for the resources in the request's body, and again before a
/// change. Each check audits and fails a call that lacks the permission.
public record CallerPermissions(Permissions all) {

    private static final Logger audit = LoggerFactory.getLogger("proglog.audit");

    // Only `proglog dev` admits a call without a certificate.
    private static final Subject PLAINTEXT = new Subject("(plaintext)");

    /// Of the client of the current call.
    public static CallerPermissions inCall(Authorizer rules) {
        return new CallerPermissions(
                Permissions.of(rules.inCall(), Subject.current().orElse(PLAINTEXT)));
    }

    /// Runs `change` with the [Mandate] of a caller that may call `method` for `partition`.
    public <T> T changing(MethodDescriptor<?, ?> method, String partition, Supplier<T> change) {
        return Mandate.under(() -> requireToCall(method, partition), change);
    }

    /// Repeats the port's check, by the rules that the node knows now.
    public void requireToCall(MethodDescriptor<?, ?> method, String partition) {
        requireOnPartition(
                FirstRows.ofCall(method.getFullMethodName(), partition).orElseThrow(),
                partition,
                method);
    }

    public void requireOnPartition(Need need, String partition, MethodDescriptor<?, ?> method) {
        if (!all.hasOnPartition(need, partition)) {
            throw deny(need, object(need, partition), method);
        }
    }

    /// Rejects the call of `method` unless the caller has the permission.
    ///
    /// @param name of a group; empty if `need` is about the cluster
    public void require(Need need, String name, MethodDescriptor<?, ?> method) {
        if (!all.has(need, name)) {
            throw deny(need, need.object(name), method);
        }
    }

    /// The ACL object on which a call for `partition` has `need`.
    static String object(Need need, String partition) {
        if (!need.grants().getFirst().isOnTopic()) {
            return need.object("");
        }
        return partition.isEmpty() ? Authorizer.EVERYTHING : PartitionNames.object(partition);
    }

    private RuntimeException deny(Need need, String object, MethodDescriptor<?, ?> method) {
        audit.info(
                "denied subject=\"{}\" action={} object=\"{}\" method=\"{}\"",
                all.subject(),
                need.action(),
                VisibleText.brief(object),
                method.getFullMethodName());
        return Status.PERMISSION_DENIED
                .withDescription(denial(all.subject(), need, object))
                .asRuntimeException();
    }

    // The operations of a topic have no words on the default log and on groups.
    static String denial(Subject caller, Need need, String object) {
        String word = object.startsWith(Authorizer.LOGS) ? need.word() : need.action();
        return "%s is not permitted to %s %s; proglog acl check says why"
                .formatted(caller, word, VisibleText.brief(object));
    }
}
