/// A Kafka broker for the tests of any Java project, without Docker, that fails on request.
///
/// [proglog.kafkatest.TestBroker] runs the node of `proglog dev` as a child process, and
/// [proglog.kafkatest.WithTestBroker] does that for JUnit. This package needs only Java 17, and no
/// library: the node's jars are resources, which only the child has on its class path.
@NullMarked
package proglog.kafkatest;

import org.jspecify.annotations.NullMarked;
