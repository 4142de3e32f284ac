/// Opens, runs and closes this node's replicas, and routes calls to them. The package `decisions`
/// chooses the steps, and this one takes them. Start with [Reconciler].
///
/// **The driver.** The [Reconciler] is the thread that feeds the node's *core*, the state machine
/// in `decisions`. [Steps] takes the steps, and [FileSteps] those that create, open and delete the
/// [ReplicaFiles]; it opens a replica with [Replica#open]. Other threads post their events to the
/// [CoreLink], and read there what the core has decided.
///
/// **An open replica.** A [Replica] is chapter 8's `ReplicatedLog` on a group of the node's
/// network, and [OpenReplicas] has all of them. [Routes] finds the replica that should serve a
/// call, [ReplicaService] and [PositionsService] serve it, and [EnvelopedLog] wraps its values.
///
/// **Work for the whole node.** [OwnReport] is what the node says about itself, and [Readiness] is
/// its health check. [Reassignments] moves replicas away from a node that is lost or leaves, so
/// that they stay on the nodes that vote in the default log. [Registration] stores the ids of new
/// brokers. No replica opens before [FormatRaise] has brought the catalogue to format 8.
/// [DiskWatch] checks the free space, and [CleanerThread] compacts the replicas in turn.
///
/// **Invariant.** One thread feeds the core and runs its actions. Whatever waits for the disk or
/// for another node is a step on another thread, and the core hears of each step's end.
@NullMarked
package proglog.topics.replicas;

import org.jspecify.annotations.NullMarked;
