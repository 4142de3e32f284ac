/// A complete node, built from all chapters: configuration, start, shutdown, backup and restore.
///
/// ## Design
///
/// [Setting] is the one list from which flags, variables, the file and the manual's table are made.
/// [Configuration] gives each setting a value and an origin, and [AgentConfig] and [Addresses]
/// reject what cannot work before anything starts.
///
/// [Agent] wires the parts by hand, starts them in order and closes them in reverse. A stopping
/// node first reports that it is not ready, then transfers leadership, then finishes its calls. No
/// acknowledged record depends on that order, because a node must survive `kill -9` anyway.
/// [Broker] adds the topics and their services. [AdminGate] decides who may use the admin port.
///
/// A backup is a Raft snapshot of each log at one moment ([BackupService]), in one file with a
/// checksum ([BackupFile]). The voters are an entry in Raft's log, so [Restore] writes one entry to
/// make a node the only voter.
///
/// ## The classes
///
/// Read those above first. The others are for:
///
/// - **Settings.** [YamlFile] reads the file, [SettingType] parses a value, and [CommonSettings]
///   are those that must be equal on all nodes.
/// - **The admin port.** [AdminPort] puts it together, [CredentialGate] finds a request's
///   certificate or token, and [LogGate] decides by the table of permissions. [ProbePort] serves
///   Kubernetes' probes.
/// - **Backups.** [BackupSender] sends one, and [PartitionBackups] adds the partitions. [Backup]
///   receives it, and [BackupCheck] says whether it can be restored.
/// - **Other ways to run and stop.** [DevNode] is the cluster of one for `proglog dev` and the test
///   kit. [Departure] decides whether a stopping node gives up its replicas.
///
/// ## What it leaves out
///
/// - Changing settings at run time. Only certificates and the ACL are reloaded; any other change
///   needs a rolling restart.
/// - Incremental and encrypted backups. Each backup copies the whole log, in plaintext.
/// - Automatic recovery from a lost majority. That may lose acknowledged records, so an operator
///   decides, and the cluster accepts no appends until then.
/// - Backup, restore and recover for engines other than `jraft`.
@NullMarked
package proglog.agent;

import org.jspecify.annotations.NullMarked;
