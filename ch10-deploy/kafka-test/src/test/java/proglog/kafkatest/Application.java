package proglog.kafkatest;

import java.util.List;
import org.apache.kafka.common.protocol.Errors;

/// A correct application. Each method returns when its work is done, and starts its clients again
/// after a failure, as a restarted process would. All clients have the id [#name].
interface Application {

    int PARTITIONS = 2;

    /// For each partition.
    int RECORDS = 12;

    String name();

    /// Whether its client agrees with Kafka's protocol that the retriable `error` is retriable.
    default boolean retries(Errors error) {
        return true;
    }

    /// Sends the numbers below [#RECORDS] to each partition, in small batches of an idempotent
    /// producer. Returns `<partition>:<number>` for each that is acknowledged, and
    /// `<partition>:<number>:<error>` for the others.
    List<String> produce(String topic) throws Exception;

    /// Reads `topic` until `group` has committed `count` records. Returns `<partition>:<offset>`
    /// for each record that it has got.
    List<String> consume(String topic, String group, String protocol, int count) throws Exception;

    /// Copies `count` records to the same partitions of `target`, in transactions.
    void copy(String topic, String target, String protocol, int count) throws Exception;
}
