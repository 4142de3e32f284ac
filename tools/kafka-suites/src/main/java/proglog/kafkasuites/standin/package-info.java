/// Puts Proglog's nodes where Kafka's tests expect their own brokers.
///
/// Kafka's tests start brokers in their own JVM, a new cluster for each test, and so do these
/// classes. [proglog.kafkasuites.standin.Seams] lists the methods of Kafka's harnesses that are
/// replaced; no test method is. A stand-in for a broker learns what it tells through Kafka's
/// protocol, and throws [proglog.kafkasuites.standin.NeedsInternals] for the rest.
@NullMarked
package proglog.kafkasuites.standin;

import org.jspecify.annotations.NullMarked;
