package proglog.kafkatest;

import java.io.Serializable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What the tests' JVM asks of its [Host]. Each call travels as a serialized [Call] on the host's
/// standard input, and its [Reply] on the standard output. The caller numbers the brokers.
/// Thread-safe.
interface HostCalls {

    /// A call of one of these methods.
    ///
    /// @param arguments of the method that has this name
    record Call(int number, String method, List<Object> arguments) implements Serializable {}

    /// The outcome of the call with that number.
    ///
    /// @param failure the message of an exception, whose class the tests' JVM may lack
    /// @param isRejected whether that was the caller's mistake
    record Reply(int number, @Nullable Object result, @Nullable String failure, boolean isRejected)
            implements Serializable {}

    /// A node that has bound its ports, and serves.
    ///
    /// @param ports those of Kafka's listeners
    /// @param faults the value of `proglog.faults` that repeats the node's drawn faults
    record Started(
            String kafka, List<Integer> ports, String console, List<String> warnings, String faults)
            implements Serializable {}

    /// A fault that has struck one of the nodes.
    ///
    /// @param number counts all those of the host
    /// @param meaning what an application must be ready for, if anything
    record Struck(long number, String what, String meaning) implements Serializable {}

    /// Starts the node of `broker` on its data, after it has killed one that runs.
    ///
    /// @param ports of its former node; none at first
    /// @param faults the value of `proglog.faults`
    /// @param test the one that runs now, as for [#beginTest]
    Started start(
            int broker,
            Map<String, String> settings,
            List<Integer> ports,
            String faults,
            String test);

    /// Begins the draws of all nodes again, with the numbers that their seed gives for `test`.
    /// Returns the number of the next fault.
    long beginTest(String test);

    /// Pauses the draws of all nodes, and waits for the records that a fault delivers again.
    /// Returns the groups that have processed those only now.
    List<String> endTest(Duration timeout);

    /// The faults from the number `first` on, as far as they are kept.
    List<Struck> struck(long first);

    void kill(int broker);

    /// Kills the node and deletes its data. A start that comes later fails.
    void close(int broker);

    /// Returns when all `records` are acknowledged.
    void send(int broker, String topic, List<TestRecord> records);

    /// All committed records, once there are `least` or `timeout` has passed; null while the topic
    /// does not exist.
    @Nullable List<TestRecord> read(int broker, String topic, int least, Duration timeout);

    /// Returns what is still missing after `timeout`, or nothing.
    List<String> awaitAssignment(int broker, String group, int members, Duration timeout);

    /// Returns what is still missing after `timeout`, or nothing.
    List<String> awaitProcessed(int broker, String group, Duration timeout);
}
