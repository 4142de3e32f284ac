/// A Kafka broker for the tests of any Java project, without Docker, that fails on request. Start
/// with [TestBroker]. This package needs only Java 17, and no library.
///
/// ```text
///   the tests' JVM                          one child process, on Java 25
///   TestBroker ─▶ HostProcess ─ HostCalls ─▶ Host ─▶ HostedBrokers ─▶ a node for each broker
/// ```
///
/// **In the tests' JVM.** [Waits] waits for records and groups, and [Requests] adds a [Fault].
/// [WithTestBroker] starts a broker by [SpringBroker] under Spring, and otherwise by
/// [BrokerExtension]. [HostProcess] starts the child with a Java of [Jdks], on the [NodeJars],
/// which are resources of the kit, and in a [NodeDirectory]. Under the [FaultSwitch], the brokers
/// draw faults by themselves, and [FaultReports] says which have struck a test that fails.
///
/// **In the child.** [Host] and [HostedBrokers] serve the calls of [HostCalls]. [TopicRecords] and
/// [GroupProgress] use Kafka's own clients, of [HostClients]. Only these five classes use the
/// node's jars, and the tests' JVM never loads them.
///
/// **Invariant.** Each broker has one owner that closes it: its caller, a class's store in JUnit,
/// or an application context. What is still open ends with the tests' JVM.
@NullMarked
package proglog.kafkatest;

import org.jspecify.annotations.NullMarked;
