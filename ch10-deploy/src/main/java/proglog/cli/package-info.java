/// The command line `proglog`, with one class for each command. Start with [Main], which registers
/// every top-level command.
///
/// [CompletionCommand] completes the commands in a shell. In the image, [DevJvm] chooses the JVM of
/// `dev`. The commands are in the packages below, each of which may use only those after it:
///
/// - `local` runs a cluster on this machine (`up`, `down`, `kill`, `start`, `status`, `logs`), and
///   manages users and rules (`user`, `acl`).
/// - `remote` calls a cluster (`topic`, `log`, `produce`, `consume`, `offsets`, `groups`,
///   `positions`, `servers`, `rebalance`), and has `backup`, `restore` and `recover`.
/// - `dev` runs one node without security (`dev`, `fault`).
/// - `node` runs and configures one node (`serve`, `init`, `config`), and knows the files and
///   processes of the nodes on this machine.
/// - `terminal` has what all commands share: the environment, tables, error messages and exit
///   codes.
///
/// [Main] also registers the commands of earlier chapters, from `proglog.storage.cli`,
/// `proglog.grpc.cli` and `proglog.security.cli`.
@NullMarked
package proglog.cli;

import org.jspecify.annotations.NullMarked;
