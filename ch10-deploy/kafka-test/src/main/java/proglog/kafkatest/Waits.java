package proglog.kafkatest;

import java.time.Duration;
import java.util.List;

/// Waits for what an application does on a [TestBroker]. A wait that times out fails the test with
/// an `AssertionError`, which names the topic or partition that is behind. Immutable.
public final class Waits {

    private static final int MOST_FINDINGS = 10;

    private final TestBroker broker;
    private final int number;
    private final Duration timeout;

    Waits(TestBroker broker, int number, Duration timeout) {
        this.broker = broker;
        this.number = number;
        this.timeout = timeout;
    }

    /// Waits until `topic` has at least `count` committed records, and returns all that it has, by
    /// partition and offset.
    public List<TestRecord> awaitRecords(String topic, int count) {
        List<TestRecord> records = broker.brokers().read(number, topic, count, timeout);
        if (records == null) {
            throw timedOut("the topic '%s' does not exist".formatted(topic));
        } else if (records.size() < count) {
            throw timedOut(
                    "the topic '%s' has %s of %s committed records"
                            .formatted(topic, records.size(), count));
        }
        return records;
    }

    /// Waits until the members of the consumer `group` have their partitions, and fetch from them.
    /// So they see each record that is sent afterwards, even with `auto.offset.reset=latest`.
    public void awaitAssignment(String group) {
        awaitAssignment(group, 1);
    }

    /// The same for a group that is to have at least `members`.
    public void awaitAssignment(String group, int members) {
        require(
                "the group '%s' lacks its partitions".formatted(group),
                broker.brokers().awaitAssignment(number, group, members, timeout));
    }

    /// Waits until the consumer `group` has committed an offset after each committed record of its
    /// topics.
    public void awaitProcessed(String group) {
        require(
                "the group '%s' has not processed everything".formatted(group),
                broker.brokers().awaitProcessed(number, group, timeout));
    }

    private void require(String failure, List<String> missing) {
        if (!missing.isEmpty()) {
            int shown = Math.min(missing.size(), MOST_FINDINGS);
            String more =
                    shown < missing.size() ? "; and " + (missing.size() - shown) + " more" : "";
            throw timedOut(failure + ": " + String.join("; ", missing.subList(0, shown)) + more);
        }
    }

    private AssertionError timedOut(String finding) {
        String time =
                timeout.toMillisPart() == 0
                        ? timeout.toSeconds() + " s"
                        : timeout.toMillis() + " ms";
        return new AssertionError("after %s, %s".formatted(time, finding));
    }
}
