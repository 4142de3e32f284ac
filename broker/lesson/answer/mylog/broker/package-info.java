/// A broker of three machines: `Partition`, `MyCatalogue` and `Coordinator`. Each declares its
/// requests. `MyClient` and `MyProducer` send them through a `Router`, which retries blindly, so
/// every request is harmless when it comes again:
///
/// - An append, a move and the request for an epoch carry a `Stamp`.
/// - A position only rises, and a member's commit names its generation.
/// - Everything about a transaction names its `Transactions.Id`, whose first decision stays.
///
/// The price is memory: no machine ever evicts a client, a record or an outcome.
@NullMarked
package mylog.broker;

import org.jspecify.annotations.NullMarked;
