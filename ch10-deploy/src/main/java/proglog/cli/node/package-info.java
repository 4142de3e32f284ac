/// Runs and configures one node, and knows the files, ports and processes of the nodes on this
/// machine. Start with [ServeCommand]. Inside a node's process, [HeapRelease] gives memory back.
///
/// **Settings.** [SettingsCommand] turns a node's settings into options. [InitCommand] writes a
/// settings file, and [ConfigCommand] prints the settings in effect. [KafkaImage] points a
/// container that was written for Kafka from `serve` to `dev`.
///
/// **Local nodes.** [ClusterDirectory] shows the files of a local cluster, and [ClusterFiles]
/// deletes them, and no others. [NodeLauncher] starts the processes, [NodeSearch] finds them, and
/// [ClusterProbe] asks them for their leader.
///
/// **Invariants.**
///
/// - The options are made from the list of settings, so no command has a list of its own.
/// - A process is a node only if it holds that node's lock, or if its command line names that
///   node's settings file. So a stale file never ends another program, and a step of the clock
///   never hides a node.
@NullMarked
package proglog.cli.node;

import org.jspecify.annotations.NullMarked;
