package proglog.kafka;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AttributeKey;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.HostPort;
import proglog.named.ClusterAcl;
import proglog.named.v1.RuleEntry.Operation;
import proglog.named.v1.RuleEntry.Resource;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.LogText;
import proglog.security.Subject;

/// The client of a connection, and its permissions. Thread-safe.
///
/// @param rules empty on a plaintext port, whose clients may do everything
record Caller(Subject subject, InetSocketAddress address, Optional<Authorizer> rules) {

    /// The user name with which a client has logged in. As in Kafka, the node then ignores the name
    /// in that client's certificate.
    static final AttributeKey<Subject> USER = AttributeKey.valueOf("proglog.user");

    private static final Logger audit = LoggerFactory.getLogger("proglog.audit");
    private static final int MAX_OBJECT = 320; // more than any name; the rules cache decisions

    /// Throws an `IllegalArgumentException` if there are `rules`, but neither a user nor a
    /// certificate with a name.
    static Caller of(Channel channel, Optional<Authorizer> rules) {
        return new Caller(
                rules.isEmpty() ? new Subject("(plaintext)") : subject(channel),
                (InetSocketAddress) channel.remoteAddress(),
                rules);
    }

    /// The name in the client's certificate, if it has presented one with a name.
    static Optional<Subject> certified(Channel channel) {
        try {
            return Optional.of(ofCertificate(channel));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static Subject subject(Channel channel) {
        Subject user = channel.attr(USER).get();
        return user != null ? user : ofCertificate(channel);
    }

    private static Subject ofCertificate(Channel channel) {
        try {
            SSLSession session = channel.pipeline().get(SslHandler.class).engine().getSession();
            return Subject.of((X509Certificate) session.getPeerCertificates()[0])
                    .orElseThrow(() ->
                            new IllegalArgumentException(
                                    "the client certificate must have exactly one common"
                                            + " name; issue one with proglog certs"));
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
        return rules.isEmpty()
                || (name.length() <= MAX_OBJECT
                        && ClusterAcl.of(rules.get()).allows(subject, resource, name, operation));
    }

    boolean sees(String topic) {
        return mayOnTopic(topic, Operation.OPERATION_DESCRIBE);
    }

    boolean mayOnTopic(String topic, Operation operation) {
        return may(Resource.RESOURCE_TOPIC, topic, operation);
    }

    boolean seesGroup(String group) {
        return may(Resource.RESOURCE_GROUP, group, Operation.OPERATION_DESCRIBE);
    }

    /// A producer and a consumer both ask for metadata first, so the denial names no one action.
    void requireToSee(String topic) {
        if (!sees(topic)) {
            throw deny(
                    Authorizer.LOGS + topic,
                    "any",
                    "produce (or consume, or manage)",
                    Errors.TOPIC_AUTHORIZATION_FAILED);
        }
    }

    void requireToSeeGroup(String group) {
        if (!seesGroup(group)) {
            requireOnGroup(group, Action.CONSUME);
        }
    }

    void requireOnTopic(String topic, Action action) {
        require(Authorizer.LOGS + topic, action, Errors.TOPIC_AUTHORIZATION_FAILED);
    }

    /// For a request that needs only one of the operations of `manage`, or the topic's settings.
    void requireOnTopic(String topic, Operation operation) {
        if (!mayOnTopic(topic, operation)) {
            boolean reads = operation == Operation.OPERATION_DESCRIBE_CONFIGS;
            throw deny(
                    Authorizer.LOGS + topic,
                    reads ? "describe-configs" : "manage",
                    reads ? "produce (or consume, or manage)" : "manage",
                    Errors.TOPIC_AUTHORIZATION_FAILED);
        }
    }

    /// Kafka lets a client that may alter the cluster move the replicas and leaders of any topic,
    /// and abort its transactions.
    void requireToMove(String topic) {
        if (!may(Authorizer.ACCESS, Action.MANAGE)) {
            requireOnTopic(topic, Action.MANAGE);
        }
    }

    /// Rejects a caller that may not change users and rules.
    void requireToAlterCluster() {
        require(Authorizer.ACCESS, Action.MANAGE, Errors.CLUSTER_AUTHORIZATION_FAILED);
    }

    void requireOnGroup(String group, Action action) {
        require(Authorizer.GROUPS + group, action, Errors.GROUP_AUTHORIZATION_FAILED);
    }

    /// Rejects a caller that may not write with the transactional id `id`.
    void requireOnTransaction(String id) {
        requireOnTransaction(id, Operation.OPERATION_WRITE);
    }

    void requireToSeeTransaction(String id) {
        requireOnTransaction(id, Operation.OPERATION_DESCRIBE);
    }

    boolean seesTransaction(String id) {
        return may(Resource.RESOURCE_TRANSACTIONAL_ID, id, Operation.OPERATION_DESCRIBE);
    }

    private void requireOnTransaction(String id, Operation operation) {
        if (!may(Resource.RESOURCE_TRANSACTIONAL_ID, id, operation)) {
            throw deny(
                    Authorizer.TRANSACTIONS + id,
                    "produce",
                    "produce",
                    Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
        }
    }

    /// What every client needs, but no stranger.
    void requireAnyPermission() {
        if (!may(Authorizer.ANYTHING, Action.CONSUME)) {
            require(Authorizer.ANYTHING, Action.PRODUCE, Errors.CLUSTER_AUTHORIZATION_FAILED);
        }
    }

    /// Rejects a caller that may not describe the cluster's disks, quorum, users and ACL.
    void requireToInspect() {
        if (!may(Authorizer.ACCESS, Action.MANAGE)) {
            require(Authorizer.EVERYTHING, Action.INSPECT, Errors.CLUSTER_AUTHORIZATION_FAILED);
        }
    }

    private void require(String object, Action action, Errors rejection) {
        if (!may(object, action)) {
            throw deny(object, action.policyName(), action.policyName(), rejection);
        }
    }

    private RuntimeException deny(String object, String audited, String advised, Errors rejection) {
        audit.info(
                "denied subject=\"{}\" action={} object=\"{}\" method=\"kafka\" peer={}",
                subject,
                audited,
                LogText.of(object),
                HostPort.of(address));
        return rejection.exception(
                "permission denied; grant it with proglog acl add, or a policy line like: p, %s, %s, %s"
                        .formatted(subject, LogText.of(object), advised));
    }
}
