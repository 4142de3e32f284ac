/// Serves the requests that begin, end and describe transactions. Start with [TransactionsApi],
/// which only translates: the rules are in `proglog.topics.transactions`.
///
/// [TransactionOffsetsApi] adds offsets to a transaction, and [TransactionAdminApi] serves admin
/// tools. A producer's batches join their transaction in `Enlistment`, in the package `produce`.
///
/// **Invariant.** A request whose outcome is unknown gets an error that the client retries, never
/// one that suggests an abort. So does a request that may be late: see [LateRequests].
@NullMarked
package proglog.kafka.transactions;

import org.jspecify.annotations.NullMarked;
