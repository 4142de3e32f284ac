package proglog.kafka;

import io.netty.util.AttributeKey;
import proglog.named.v1.TransactionState;

/// Keeps a delayed `EndTxn` of a client without KIP-890 from ending the producer's next
/// transaction. Such a request does not say which transaction it means.
///
/// The client has given up on the delayed request's connection, and has begun the next transaction
/// on another. So the node closes a connection that brings an `EndTxn` if it is older than the
/// transaction, and has carried none of its requests. A live client retries on a new connection,
/// while a delayed request is never retried.
final class LateEnds {

    private static final AttributeKey<Carried> CARRIED =
            AttributeKey.valueOf("proglog.transaction");

    private record Carried(long producer, long number) {

        Carried(TransactionState transaction) {
            this(transaction.getWriter().getId(), transaction.getNumber());
        }
    }

    private LateEnds() {}

    /// Notes that `connection` has added something to `transaction`.
    static void carried(Connection connection, TransactionState transaction) {
        connection.client().channel().attr(CARRIED).set(new Carried(transaction));
    }

    /// Throws, and so closes `connection`, if its `EndTxn` may be older than the `ongoing`
    /// transaction.
    ///
    /// @param beganNanos when this node learned of the transaction. The time in its state is of no
    ///   use: it may be from another node's clock, or from before a jump of this one.
    static void requireTimely(Connection connection, TransactionState ongoing, long beganNanos) {
        boolean isOlder = connection.client().connectedNanos() - beganNanos < 0;
        if (isOlder
                && !new Carried(ongoing)
                        .equals(connection.client().channel().attr(CARRIED).get())) {
            throw new IllegalStateException(
                    "its EndTxn may belong to an earlier transaction; a live producer retries it");
        }
    }
}
