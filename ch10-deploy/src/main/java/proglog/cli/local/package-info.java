/// The commands for a cluster on this machine, and those for users and rules. Start with
/// [UpCommand].
///
/// **The local cluster.** `up`, `down`, `kill`, `start`, `status` and `logs` extend [LocalCommand].
/// [LocalCluster] starts and stops the nodes, and [ReadyWait] waits for them. [ClusterMove] takes a
/// stopped cluster out of `target`.
///
/// **Users and rules.** [UserCommand] manages the users who log in with a password, in a cluster
/// ([ClusterAccess]) or in a users file ([UsersOnDisk]). [AclCommand] manages the stored ACL rules.
///
/// **Invariants.**
///
/// - A command that starts or stops nodes holds the [ClusterLock].
/// - The variable of a setting takes effect, or the command fails ([ClusterVariables]).
/// - A command for users or rules says which cluster or file it has changed. Nodes may read a users
///   file at any time, so a change replaces the whole file at once.
@NullMarked
package proglog.cli.local;

import org.jspecify.annotations.NullMarked;
