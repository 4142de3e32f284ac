/// `proglog dev`, which runs one node without security. Start with [DevCommand].
///
/// [DevSettings] takes the settings of a Kafka broker by their names, from a mounted file and from
/// variables. [DevVariables] judges Proglog's own variables. A [DevPlan] finds the ports, and
/// starts the node. [FaultCommand] is `fault`, which calls such a node. [NodeHost] runs many of
/// them in one process, for the brokers of tests.
///
/// **Invariant.** `dev` opens only a data directory that it has marked ([DevDirectory]), so it
/// never serves the data of `serve` without TLS.
@NullMarked
package proglog.cli.dev;

import org.jspecify.annotations.NullMarked;
