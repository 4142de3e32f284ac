package proglog.kafka;

import static org.apache.kafka.common.resource.Resource.CLUSTER_NAME;
import static proglog.named.v1.RuleEntry.Operation.OPERATION_ALTER;
import static proglog.named.v1.RuleEntry.Operation.OPERATION_ALTER_CONFIGS;
import static proglog.named.v1.RuleEntry.Operation.OPERATION_CLUSTER_ACTION;
import static proglog.named.v1.RuleEntry.Operation.OPERATION_DELETE;
import static proglog.named.v1.RuleEntry.Operation.OPERATION_DESCRIBE;
import static proglog.named.v1.RuleEntry.Operation.OPERATION_DESCRIBE_CONFIGS;
import static proglog.named.v1.RuleEntry.Operation.OPERATION_IDEMPOTENT_WRITE;
import static proglog.named.v1.RuleEntry.Operation.OPERATION_READ;
import static proglog.named.v1.RuleEntry.Operation.OPERATION_WRITE;
import static proglog.named.v1.RuleEntry.Resource.RESOURCE_CLUSTER;
import static proglog.named.v1.RuleEntry.Resource.RESOURCE_GROUP;
import static proglog.named.v1.RuleEntry.Resource.RESOURCE_TOPIC;
import static proglog.named.v1.RuleEntry.Resource.RESOURCE_TRANSACTIONAL_ID;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AttributeKey;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.protocol.Errors;
import proglog.named.ClusterAcl;
import proglog.named.v1.RuleEntry.Operation;
import proglog.named.v1.RuleEntry.Resource;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.Subject;

/// The client of a connection, and its permissions. Thread-safe.
///
/// @param rules empty on a plaintext port, whose clients may do everything
record Caller(Subject subject, InetSocketAddress address, Optional<Authorizer> rules) {

    /// The user name with which a client has logged in. As in Kafka, the node then ignores the name
    /// in that client's certificate.
    static final AttributeKey<Subject> USER = AttributeKey.valueOf("proglog.user");

    // The longest name of any resource. The rules cache their decisions, with the names.
    private static final int MAX_OBJECT = Limits.TRANSACTIONAL_ID_CHARACTERS;

    /// Throws an `IllegalArgumentException` if there are `rules`, but neither a user nor a
    /// certificate with a name.
    static Caller of(Channel channel, Optional<Authorizer> rules) {
        InetSocketAddress address = (InetSocketAddress) channel.remoteAddress();
        if (rules.isEmpty()) {
            return new Caller(new Subject("(plaintext)"), address, rules);
        }
        Subject user = channel.attr(USER).get();
        Optional<X509Certificate> certificate =
                user == null ? Optional.of(certificate(channel)) : Optional.empty();
        return new Caller(
                user == null ? nameIn(certificate.orElseThrow()) : user,
                address,
                Optional.of(ClusterAcl.of(rules.get()).from(address, certificate)));
    }

    /// The name in the client's certificate, if it has presented one with a name.
    static Optional<Subject> certified(Channel channel) {
        try {
            return Optional.of(nameIn(certificate(channel)));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static Subject nameIn(X509Certificate certificate) {
        return Subject.of(certificate)
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "the client certificate must have exactly one common"
                                        + " name; issue one with proglog certs"));
    }

    private static X509Certificate certificate(Channel channel) {
        try {
            SSLSession session = channel.pipeline().get(SslHandler.class).engine().getSession();
            return (X509Certificate) session.getPeerCertificates()[0];
        } catch (SSLPeerUnverifiedException none) {
            throw new IllegalArgumentException(
                    "the client has no certificate; issue one with proglog certs", none);
        }
    }

    boolean may(String object, Action action) {
        return rules.isEmpty()
                || (object.length() <= MAX_OBJECT && rules.get().permits(subject, object, action));
    }

    /// Whether it may perform one of Kafka's operations.
    boolean may(Resource resource, String name, Operation operation) {
        return isAllowed(name, acl -> acl.allows(subject, resource, name, operation));
    }

    private boolean isAllowed(String name, Predicate<ClusterAcl> question) {
        return rules.isEmpty()
                || (name.length() <= MAX_OBJECT && question.test(ClusterAcl.of(rules.get())));
    }

    boolean sees(String topic) {
        return mayOnTopic(topic, OPERATION_DESCRIBE);
    }

    boolean mayOnTopic(String topic, Operation operation) {
        return may(RESOURCE_TOPIC, topic, operation);
    }

    boolean mayOnCluster(Operation operation) {
        return may(RESOURCE_CLUSTER, CLUSTER_NAME, operation);
    }

    boolean seesGroup(String group) {
        return may(RESOURCE_GROUP, group, OPERATION_DESCRIBE);
    }

    boolean seesTransaction(String id) {
        return may(RESOURCE_TRANSACTIONAL_ID, id, OPERATION_DESCRIBE);
    }

    /// Whether lists of groups and of partitions show it all of them.
    boolean listsEverything() {
        return isAllowed("", acl -> acl.listsEverything(subject));
    }

    /// A producer and a consumer both ask for metadata first, so the denial names no one action.
    void requireToSee(String topic) {
        require(() -> sees(topic), RESOURCE_TOPIC, topic, "any", "produce (or consume, or manage)");
    }

    void requireToSeeGroup(String group) {
        require(() -> seesGroup(group), RESOURCE_GROUP, group, "consume");
    }

    /// Whether it may produce or consume. An action is quicker to check than its operation, but is
    /// also denied by a denial of `Describe`.
    boolean mayOnTopic(String topic, Action action) {
        return may(Authorizer.LOGS + topic, action)
                || mayOnTopic(topic, action == Action.PRODUCE ? OPERATION_WRITE : OPERATION_READ);
    }

    /// Rejects a caller that may not produce, or not consume.
    void requireOnTopic(String topic, Action action) {
        require(() -> mayOnTopic(topic, action), RESOURCE_TOPIC, topic, action.policyName());
    }

    /// For a request that needs only one of the operations of `manage`, or the topic's settings.
    void requireOnTopic(String topic, Operation operation) {
        require(() -> mayOnTopic(topic, operation), RESOURCE_TOPIC, topic, action(operation));
    }

    /// Rejects a caller that may not create, or not delete, `topic`.
    void requireOnClusterOrTopic(String topic, Operation operation) {
        require(
                () ->
                        isAllowed(
                                topic,
                                acl -> acl.allowsOnClusterOrTopic(subject, topic, operation)),
                RESOURCE_TOPIC,
                topic,
                "manage");
    }

    /// Rejects a caller that may move the replicas and leaders of no topic, or abort no
    /// transaction. Kafka needs `Alter` on the cluster; here a topic's manager may do that, too.
    void requireToMoveSome() {
        requireOnCluster(this::movesSome, Authorizer.ACCESS, "manage");
    }

    private boolean movesSome() {
        return mayOnCluster(OPERATION_ALTER)
                || isAllowed("", acl -> acl.permitsOnSomeTopic(subject, Action.MANAGE));
    }

    void requireToMove(String topic) {
        require(
                () -> mayOnCluster(OPERATION_ALTER) || may(Authorizer.LOGS + topic, Action.MANAGE),
                RESOURCE_TOPIC,
                topic,
                "manage");
    }

    /// No such request changes anything here, but `kafka-reassign-partitions --verify` sends one.
    void requireToConfigureCluster() {
        requireOnCluster(
                () -> mayOnCluster(OPERATION_ALTER_CONFIGS) || movesSome(),
                Authorizer.EVERYTHING,
                "alter-configs");
    }

    /// Rejects a caller that may not change users and rules.
    void requireToAlterCluster() {
        requireOnCluster(() -> mayOnCluster(OPERATION_ALTER), Authorizer.ACCESS, "manage");
    }

    /// Rejects a caller that may not describe the cluster's disks, quorum, users and ACL.
    void requireToInspect() {
        requireOnCluster(() -> mayOnCluster(OPERATION_DESCRIBE), Authorizer.EVERYTHING, "inspect");
    }

    void requireToSeeClusterSettings() {
        requireOnCluster(
                () -> mayOnCluster(OPERATION_DESCRIBE_CONFIGS),
                Authorizer.EVERYTHING,
                action(OPERATION_DESCRIBE_CONFIGS));
    }

    /// For a fetch that claims to come from a follower. It fails as Kafka's does, for each topic.
    void requireToReplicate() {
        try {
            requireOnCluster(
                    () -> mayOnCluster(OPERATION_CLUSTER_ACTION),
                    Authorizer.EVERYTHING,
                    "cluster-action");
        } catch (ClusterAuthorizationException denial) {
            throw Errors.TOPIC_AUTHORIZATION_FAILED.exception(denial.getMessage());
        }
    }

    /// Rejects a caller that may not have a producer id.
    void requireToProduceSomewhere() {
        requireOnCluster(
                () ->
                        mayOnCluster(OPERATION_IDEMPOTENT_WRITE)
                                || isAllowed(
                                        "", acl -> acl.permitsOnSomeTopic(subject, Action.PRODUCE)),
                Authorizer.LOGS + "<topic>",
                "produce");
    }

    void requireOnGroup(String group, Action action) {
        Operation operation = action == Action.MANAGE ? OPERATION_DELETE : OPERATION_READ;
        require(
                () -> may(RESOURCE_GROUP, group, operation),
                RESOURCE_GROUP,
                group,
                action.policyName());
    }

    /// For the settings of `group`.
    void requireOnGroup(String group, Operation operation) {
        require(
                () -> may(RESOURCE_GROUP, group, operation),
                RESOURCE_GROUP,
                group,
                operation == OPERATION_ALTER_CONFIGS ? "alter-configs" : action(operation));
    }

    /// Rejects a caller that may not write with the transactional id `id`.
    void requireOnTransaction(String id) {
        require(
                () -> may(RESOURCE_TRANSACTIONAL_ID, id, OPERATION_WRITE),
                RESOURCE_TRANSACTIONAL_ID,
                id,
                "produce");
    }

    void requireToSeeTransaction(String id) {
        require(() -> seesTransaction(id), RESOURCE_TRANSACTIONAL_ID, id, "produce");
    }

    private static String action(Operation operation) {
        return operation == OPERATION_DESCRIBE_CONFIGS ? "describe-configs" : "manage";
    }

    private void require(BooleanSupplier holds, Resource resource, String name, String action) {
        require(holds, resource, name, action, action);
    }

    private void requireOnCluster(BooleanSupplier holds, String object, String action) {
        require(holds, RESOURCE_CLUSTER, object, action);
    }

    private void require(
            BooleanSupplier holds, Resource resource, String name, String audited, String advised) {
        Reauthorization.require(() -> {
            if (!holds.getAsBoolean()) {
                throw new Denial(resource, name).of(this, audited, advised);
            }
        });
    }
}
