package proglog.kafka.protocol;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AttributeKey;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.function.Predicate;
import javax.net.ssl.SSLPeerUnverifiedException;
import proglog.kafka.protocol.InjectedError.Place;
import proglog.security.Authorizer;
import proglog.security.PrincipalName;
import proglog.security.Subject;
import proglog.topics.access.ClusterAcl;
import proglog.topics.access.Need;
import proglog.topics.access.Permissions;
import proglog.topics.v1.RuleEntry.Operation;
import proglog.topics.v1.RuleEntry.Resource;

/// The client of a connection, and its permissions. Thread-safe.
///
/// @param rules empty on a plaintext port, whose clients may do everything
/// @param injected what a fault has chosen for the present request
public record Caller(
        Subject subject,
        InetSocketAddress address,
        Optional<Authorizer> rules,
        Optional<InjectedError> injected) {

    /// The user name with which a client has logged in. As in Kafka, the node then ignores the name
    /// in that client's certificate.
    public static final AttributeKey<Subject> USER = AttributeKey.valueOf("proglog.user");

    public static final Subject ANONYMOUS = new Subject("ANONYMOUS");

    // The longest name of any resource. The rules cache their decisions, with the names.
    private static final int MAX_OBJECT = Limits.TRANSACTIONAL_ID_CHARACTERS;

    public Caller(Subject subject, InetSocketAddress address, Optional<Authorizer> rules) {
        this(subject, address, rules, Optional.empty());
    }

    /// Its listener has admitted the client. As in Kafka, one with neither a user nor a certificate
    /// is `User:ANONYMOUS`.
    public static Caller of(Channel channel, Optional<Authorizer> rules) {
        InetSocketAddress address = (InetSocketAddress) channel.remoteAddress();
        if (rules.isEmpty()) {
            return new Caller(new Subject("(plaintext)"), address, rules);
        }
        Optional<Subject> user = Optional.ofNullable(channel.attr(USER).get());
        Optional<X509Certificate> certificate = certificate(channel).filter(_ -> user.isEmpty());
        return new Caller(
                user.or(() -> certificate.map(Subject::certified)).orElse(ANONYMOUS),
                address,
                Optional.of(ClusterAcl.of(rules.get()).from(address, certificate)));
    }

    /// The holder of the client's certificate, if it has presented one.
    public static Optional<Subject> certified(Channel channel) {
        return certificate(channel).map(Subject::certified);
    }

    private static Optional<X509Certificate> certificate(Channel channel) {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        try {
            return tls == null
                    ? Optional.empty()
                    : Optional.of(
                            (X509Certificate) tls.engine().getSession().getPeerCertificates()[0]);
        } catch (SSLPeerUnverifiedException _) {
            return Optional.empty();
        }
    }

    /// The name under which it uses its shares of the limits.
    public String principal() {
        return PrincipalName.whole(subject);
    }

    /// Whether it may perform one of Kafka's operations, for a response that lists those.
    boolean may(Resource resource, String name, Operation operation) {
        return isAllowed(name, acl -> acl.allows(subject, resource, name, operation));
    }

    private boolean isAllowed(String name, Predicate<ClusterAcl> question) {
        return rules.isEmpty()
                || (name.length() <= MAX_OBJECT && question.test(ClusterAcl.of(rules.get())));
    }

    /// Whether it has `need`, which is about the cluster.
    public boolean has(Need need) {
        return has(need, "");
    }

    /// Whether it has `need` on the topic, the group or the transactional id `name`.
    public boolean has(Need need, String name) {
        return isAllowed(name, acl -> Permissions.of(acl, subject).has(need, name));
    }

    /// Rejects a caller without `need`, which is about the cluster.
    public void require(Need need) {
        require(need, "");
    }

    /// Rejects a caller without `need` on `name`, now and before each change of the catalogue.
    /// Every handler calls this where it resolves a name, so it also throws an [InjectedError].
    public void require(Need need, String name) {
        Reauthorization.require(() -> {
            if (!has(need, name)) {
                throw new Denial(need, name).of(this);
            }
        });
        if (injected.isPresent()) {
            meet(placeOf(need), name, InjectedError.NO_PARTITION);
        }
    }

    private static Place placeOf(Need need) {
        return switch (need.resource()) {
            case RESOURCE_TOPIC -> Place.TOPIC;
            case RESOURCE_GROUP -> Place.GROUP;
            case RESOURCE_TRANSACTIONAL_ID -> Place.TRANSACTION;
            default -> Place.REQUEST;
        };
    }

    /// The same caller during a request that is to fail with `error`.
    public Caller with(InjectedError error) {
        return new Caller(subject, address, rules, Optional.of(error));
    }

    /// Throws an error that is injected at `place`, which has no name.
    public void meet(Place place) {
        meet(place, "", InjectedError.NO_PARTITION);
    }

    /// Throws an error that is injected for this partition.
    public void meet(String topic, int partition) {
        meet(Place.TOPIC, topic, partition);
    }

    /// Throws an error that is injected at `place` for this partition.
    public void meet(Place place, String topic, int partition) {
        if (injected.isPresent()) {
            injected.get().meet(place, topic, partition);
        }
    }

    public boolean sees(String topic) {
        return has(Need.SEE_TOPIC, topic);
    }

    public void requireToSee(String topic) {
        require(Need.SEE_TOPIC, topic);
    }
}
