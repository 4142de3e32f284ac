package proglog.kafka.faults;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.kafka.common.protocol.ApiKeys;
import proglog.kafka.protocol.InjectedError.Place;
import proglog.kafka.protocol.Request;
import proglog.kafka.protocol.ServedVersions;
import proglog.text.VisibleText;
import proglog.topics.catalogue.PartitionNames;

/// The conditions of a [FaultRule]. An empty one admits every request. Conditions that no request
/// can meet are an `IllegalArgumentException`. Immutable.
record Choice(
        Optional<ApiKeys> request,
        Optional<String> topic,
        OptionalInt partition,
        Optional<String> group,
        Optional<String> clientId) {

    Choice {
        topic.ifPresent(name ->
                require(
                        PartitionNames.isTopic(name),
                        "no topic can be called '%s'".formatted(name)));
        require(partition.isEmpty() || topic.isPresent(), "a partition needs its topic");
        require(partition.orElse(0) >= 0, "a partition is a number from 0 on");
        if (request.isPresent()) {
            ApiKeys api = request.get();
            require(
                    ServedVersions.WITHOUT_SASL.response().apiKeys().find(api.id) != null,
                    "this node serves no %s request".formatted(api.name));
            String lack = "a " + api.name + " request has no %s; choose it by %s";
            require(
                    topic.isEmpty() || Places.names(api, Place.TOPIC),
                    lack.formatted(
                            "list of topics",
                            Places.names(api, Place.GROUP) ? "its group" : "its client id"));
            require(
                    partition.isEmpty() || Places.namesPartitions(api),
                    lack.formatted("list of partitions", "its topic"));
            require(
                    group.isEmpty() || Places.names(api, Place.GROUP),
                    lack.formatted("group", "its client id"));
        }
    }

    /// Every request of the kind `api`.
    static Choice of(ApiKeys api) {
        return new Choice(
                Optional.of(api),
                Optional.empty(),
                OptionalInt.empty(),
                Optional.empty(),
                Optional.empty());
    }

    static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    /// Whether the header of `sent` meets the conditions.
    boolean admits(Request sent) {
        return request.map(sent.api()::equals).orElse(true)
                && clientId.map(sent.header().clientId()::equals).orElse(true);
    }

    /// Whether a request with these `mentions` meets the other conditions.
    boolean isMetBy(List<Mention> mentions) {
        return (topic.isEmpty() || mentions.stream().anyMatch(this::isOfTopic))
                && (group.isEmpty()
                        || mentions.stream().anyMatch(one -> one.is(Place.GROUP, group.get())));
    }

    private boolean isOfTopic(Mention one) {
        return one.is(Place.TOPIC, topic.orElseThrow())
                && partition.orElse(one.partition()) == one.partition();
    }

    /// Whether every request of the `other` choice is one of this choice.
    boolean includes(Choice other) {
        return (request.isEmpty() || request.equals(other.request))
                && (topic.isEmpty() || topic.equals(other.topic))
                && (partition.isEmpty() || partition.equals(other.partition))
                && (group.isEmpty() || group.equals(other.group))
                && (clientId.isEmpty() || clientId.equals(other.clientId));
    }

    /// The requests in words, such as `Produce for orders-0 of the client 'shop'`.
    String words() {
        return request.map(api -> api.name).orElse("any request")
                + topic.map(name -> " for " + name).orElse("")
                + (partition.isPresent() ? "-" + partition.getAsInt() : "")
                + group.map(name -> " in the group '%s'".formatted(VisibleText.brief(name)))
                        .orElse("")
                + clientId.map(id -> " of the client '%s'".formatted(VisibleText.brief(id)))
                        .orElse("");
    }
}
