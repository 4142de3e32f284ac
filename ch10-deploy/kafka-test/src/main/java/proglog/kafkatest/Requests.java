package proglog.kafkatest;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// The requests that a fault rule chooses. One of the methods that return a [Fault] adds the rule.
/// Those fail with an `IllegalArgumentException` if no broker could act that way. Immutable.
public final class Requests {

    private final TestBroker broker;
    private final Map<String, String> fields; // with their values in JSON

    Requests(TestBroker broker, Map<String, String> fields) {
        this.broker = broker;
        this.fields = fields;
    }

    /// Only the requests that name `topic`.
    public Requests topic(String topic) {
        return with("topic", Json.string(topic));
    }

    /// Only the requests that name this `partition` of the [#topic].
    public Requests partition(int partition) {
        return with("partition", String.valueOf(partition));
    }

    /// Only the requests that name the consumer group `group`.
    public Requests group(String group) {
        return with("group", Json.string(group));
    }

    /// Only the requests of the clients with this `client.id`.
    public Requests clientId(String clientId) {
        return with("clientId", Json.string(clientId));
    }

    /// The next `count` such requests, and not only one.
    public Requests times(int count) {
        return with("times", String.valueOf(count));
    }

    /// All such requests, until the rule is removed.
    public Requests always() {
        return with("times", Json.string("always"));
    }

    /// The request fails with one of Kafka's errors, such as `NOT_ENOUGH_REPLICAS`, as it would on
    /// a broker that has this problem.
    public Fault respondWith(String error) {
        return with("error", Json.string(error)).add("error");
    }

    /// The broker acts, and responds only after `time`.
    public Fault delay(Duration time) {
        return with("delayMs", String.valueOf(time.toMillis())).add("delay");
    }

    /// The broker closes the connection, and does not act.
    public Fault disconnect() {
        return add("disconnect");
    }

    /// The broker acts, and closes the connection in place of the response.
    public Fault loseResponse() {
        return add("lose-response");
    }

    private Requests with(String field, String value) {
        Map<String, String> all = new HashMap<>(fields);
        all.put(field, value);
        return new Requests(broker, all);
    }

    private Fault add(String action) {
        return broker.running().add(Json.object(with("action", Json.string(action)).fields));
    }
}
