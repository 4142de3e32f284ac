/// Runs Kafka's transactions during a run, and checks what they promise.
///
/// Writers put transactions into an input topic. Two consumer groups turn each committed input into
/// one result in an output topic, with their offsets in the same transaction. The writers also
/// write to a compacted topic. Readers follow all three topics with `read_committed`, and others
/// scan each node's replicas. Two more groups are processes with other clients. Producers and
/// groups talk to the nodes through a proxy that delays and repeats requests, and loses and delays
/// responses.
///
/// Start with `TransactionChecker` for the promises. It is a pure function of a
/// `TransactionHistory`, which [proglog.torture.transactions.TransactionLoad] records.
@NullMarked
package proglog.torture.transactions;

import org.jspecify.annotations.NullMarked;
