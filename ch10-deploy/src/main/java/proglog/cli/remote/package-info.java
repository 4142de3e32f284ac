/// The commands that call a cluster, and those for backups. Start with [ClientCommand], which
/// connects. Each client command takes its address and certificate from [ServerOptions], so they
/// all address the same cluster. [LogOptions] finds the topic or the partition.
///
/// **Topics.** [TopicCommands] is `topic`, and [PartitionCommands] has the `log` commands for a
/// single partition. A command first checks all that it can, and then makes one atomic change after
/// the other.
///
/// **Records.** Chapter 4's `produce`, `consume` and `offsets` are extended to topics, keys and
/// headers: see [MessageOptions] for `produce`, and [TopicPrinter] for `consume`. `produce` sends
/// its input up to the first invalid line, and nothing after that line.
///
/// **Consumers.** [GroupsCommand] and [PositionsCommand] both reset offsets through
/// [PositionReset], so a place in a partition means the same to both.
///
/// **The cluster's shape.** [ServersCommand] lists the nodes, and [RebalanceCommand] and
/// [MoveCommand] move replicas. A move that has begun is in the catalogue, so an interrupted
/// command can be run again.
///
/// **Backups.** [BackupCommand], [RestoreCommand] and [RecoverCommand] only read arguments and
/// report. The package `proglog.agent` writes and checks the files.
@NullMarked
package proglog.cli.remote;

import org.jspecify.annotations.NullMarked;
