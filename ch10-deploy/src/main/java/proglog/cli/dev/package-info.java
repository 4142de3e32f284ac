/// `proglog dev`, which runs one node without security. Start with [DevCommand].
///
/// [DevSettings] takes the settings of a Kafka broker by their names, from a mounted file and from
/// variables. [DevVariables] judges Proglog's own variables. [FaultCommand] is `fault`, which calls
/// such a node.
///
/// **Invariant.** `dev` opens only a data directory that it has marked ([DevDirectory]), so it
/// never serves the data of `serve` without TLS.
@NullMarked
package proglog.cli.dev;

import org.jspecify.annotations.NullMarked;
