/// Runs the published test jars of Apache Kafka against Proglog's nodes, and judges the results.
///
/// [proglog.kafkasuites.Main] hands one test method after the other to a few
/// [proglog.kafkasuites.Worker] processes. A [proglog.kafkasuites.Verdict] compares their results
/// with the list of expected failures.
@NullMarked
package proglog.kafkasuites;

import org.jspecify.annotations.NullMarked;
