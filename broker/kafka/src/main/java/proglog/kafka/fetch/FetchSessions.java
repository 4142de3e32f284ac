package proglog.kafka.fetch;

import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchMetadata;
import proglog.kafka.network.Connection;
import proglog.kafka.protocol.InjectedError.Place;
import proglog.kafka.protocol.RequestedTopic;
import proglog.topics.catalogue.Holder;
import proglog.topics.catalogue.Holdings;
import proglog.topics.catalogue.Holdings.Claim;

/// Finds the [FetchSession] of a request. Thread-safe.
///
/// A connection keeps at most one session, which ends with it. So no client can use the session of
/// another, and none has to be evicted. The protocol lets a node decline or drop a session at any
/// time: the client then names all its partitions again.
public final class FetchSessions {

    private static final AttributeKey<FetchSession> KEPT = AttributeKey.valueOf("proglog.fetch");

    private final Holdings holdings = new Holdings();
    private final int maxPartitions;
    private final AtomicInteger lastId = new AtomicInteger();

    /// @param maxPartitions of all sessions that are kept; their principals share them
    public FetchSessions(int maxPartitions) {
        this.maxPartitions = maxPartitions;
    }

    /// The used fraction of the share that is the first to decline a session.
    public double usage() {
        return holdings.usage(maxPartitions);
    }

    private FetchSession open(FetchRequestData request, short version, Connection connection) {
        String principal = connection.caller().principal();
        Holder holder = new Holder(Holder.key(principal), principal, "");
        return new FetchSession(
                request, version, connection::wake, (more, claim) -> take(holder, more, claim));
    }

    private synchronized boolean take(Holder holder, int more, Claim claim) {
        if (more > 0 && holdings.obstacle(maxPartitions, holder, more, claim).isPresent()) {
            return false;
        }
        holdings.add(holder, more);
        return true;
    }

    /// Whether `request` names all its partitions, and gets a result for each.
    public static boolean isFull(FetchRequestData request) {
        return request.sessionEpoch() == FetchMetadata.INITIAL_EPOCH
                || request.sessionEpoch() == FetchMetadata.FINAL_EPOCH;
    }

    /// The partitions that the session of `request` has so far, which the request need not name.
    public static List<FetchRequestData.FetchTopic> implied(
            FetchRequestData request, Channel channel) {
        return named(request, channel)
                .filter(_ -> !isFull(request))
                .map(FetchSession::topics)
                .orElse(List.of());
    }

    private static Optional<FetchSession> named(FetchRequestData request, Channel channel) {
        return Optional.ofNullable(channel.attr(KEPT).get())
                .filter(kept -> kept.id() == request.sessionId() && !kept.isClosed());
    }

    /// The session that `request` begins or continues, which the caller closes unless it is kept.
    /// Throws Kafka's error for a request that does not continue the connection's session.
    FetchSession of(FetchRequestData request, short version, Connection connection) {
        Channel channel = connection.client().channel();
        Optional<FetchSession> named = named(request, channel);
        if (!isFull(request)) {
            connection.caller().meet(Place.SESSION);
            return continued(
                    named.orElseThrow(Errors.FETCH_SESSION_ID_NOT_FOUND::exception),
                    request,
                    version,
                    connection);
        }
        named.ifPresent(FetchSession::close);
        FetchSession session = open(request, version, connection);
        if (request.sessionEpoch() == FetchMetadata.INITIAL_EPOCH) {
            keep(session, channel);
        }
        return session;
    }

    private FetchSession continued(
            FetchSession session, FetchRequestData request, short version, Connection connection) {
        if (request.sessionEpoch() != session.epoch()) {
            throw Errors.INVALID_FETCH_SESSION_EPOCH.exception();
        }
        if (session.hasIds() != RequestedTopic.hasIds(version)) {
            throw Errors.FETCH_SESSION_TOPIC_ID_ERROR.exception();
        }
        if (!session.update(request, version)) {
            session.close();
            throw Errors.FETCH_SESSION_ID_NOT_FOUND.exception();
        }
        if (session.isEmpty()) { // as in Kafka, that ends a session
            session.close();
            return open(new FetchRequestData(), version, connection);
        }
        return session;
    }

    private void keep(FetchSession session, Channel channel) {
        FetchSession before = channel.attr(KEPT).get();
        if (before != null) {
            before.close();
        }
        if (!session.keepAs(lastId.updateAndGet(last -> last % Integer.MAX_VALUE + 1))) {
            return;
        }
        channel.attr(KEPT).set(session);
        if (before == null) {
            channel.closeFuture()
                    .addListener(_ -> Objects.requireNonNull(channel.attr(KEPT).get()).close());
        }
        if (!channel.isOpen()) { // the listener may have run already
            session.close();
        }
    }
}
