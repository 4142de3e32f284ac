/// Runs the tests that use Spring's embedded Kafka or Testcontainers' Kafka on a `TestBroker`, with
/// no changed line. Start with [DropIn].
///
/// **Design.** Neither library has a hook for another broker. So before any test is loaded,
/// [DropIn] reads their few classes that start one, changes them, and defines the result under the
/// same names. That needs no agent and no order of the class path, and all other code of each
/// version stays the library's own.
///
/// - Spring: [EmbeddedBrokerPatch] makes the methods that start and stop Kafka call
///   [EmbeddedBrokers].
/// - Testcontainers: [ContainerPatch] gives the containers [BrokerContainer] as their superclass.
///
/// **Invariant.** Nothing that a test could notice is dropped in silence: what a broker cannot
/// serve fails at once, and names the property that turns the drop-in off.
@NullMarked
package proglog.kafkatest.dropin;

import org.jspecify.annotations.NullMarked;
