package proglog.oracle;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Message;

/// One broker as one story sees it. For one thread only.
///
/// Each broker invents its own ids for topics and members. The story knows only aliases, such as
/// `ann#2` for the second id that the member ann got, and a side translates in both directions.
final class Side implements AutoCloseable {

    /// The alias of the only broker.
    static final int BROKER = 1;

    private static final Pattern MEMBER_ID = Pattern.compile("([a-z]+)-.+");
    private static final List<String> ID_FIELDS = List.of("topicId", "memberId", "leader");

    private final int port;
    private final int broker;
    private final List<Connection> connections = new ArrayList<>();
    private final Map<Object, Object> aliases = new HashMap<>();
    private final Map<Object, Object> ids = new HashMap<>();
    private final Map<String, Integer> idCounts = new HashMap<>();

    Side(int port) {
        this.port = port;
        var metadata = (MetadataResponseData) shared().call(new MetadataRequestData(), 12);
        this.broker = metadata.brokers().iterator().next().nodeId();
    }

    /// The connection for the requests that get their responses at once.
    Connection shared() {
        return connections.isEmpty() ? connect("story") : connections.getFirst();
    }

    Connection connect(String client) {
        connections.add(Connection.open(port, client));
        return connections.getLast();
    }

    void send(Connection connection, ApiMessage request, int version) {
        ApiMessage own = (ApiMessage) request.duplicate();
        replaceIds(
                own,
                (alias, _) -> {
                    aliases.putIfAbsent(
                            alias, alias); // a response may repeat an id that was made up
                    return ids.getOrDefault(alias, alias);
                });
        replaceBroker(own, BROKER, broker);
        connection.send(own, version);
    }

    ApiMessage receive(Connection connection) {
        ApiMessage response = connection.receive();
        replaceBroker(response, broker, BROKER);
        replaceIds(response, (id, part) -> aliases.computeIfAbsent(id, _ -> newAlias(id, part)));
        return response;
    }

    private static void replaceBroker(Message message, int from, int to) {
        UnaryOperator<List<Integer>> replaced =
                all -> all.stream().map(id -> id == from ? to : id).toList();
        for (Message part : Fields.parts(message).toList()) {
            switch (part) {
                case CreatableReplicaAssignment one ->
                        one.setBrokerIds(replaced.apply(one.brokerIds()));
                case CreatePartitionsAssignment one ->
                        one.setBrokerIds(replaced.apply(one.brokerIds()));
                case ReassignablePartition one when one.replicas() != null ->
                        one.setReplicas(replaced.apply(one.replicas()));
                default -> {
                    if (String.valueOf(from).equals(Fields.of(part).get("resourceName"))) {
                        Fields.set(part, "resourceName", String.valueOf(to));
                    }
                }
            }
        }
    }

    /// The alias of the id of the topic that was the `number`th, from 1 on, to have this name.
    static Uuid topicAlias(String name, int number) {
        return new Uuid(name.hashCode(), number);
    }

    private Object newAlias(Object id, Message part) {
        Object alias = id;
        Matcher member = MEMBER_ID.matcher(id.toString());
        if (id instanceof Uuid && !id.equals(Uuid.ZERO_UUID)) {
            String topic = String.valueOf(Fields.of(part).get("name"));
            alias = topicAlias(topic, idCounts.merge(topic, 1, Integer::sum));
        } else if (member.matches()) {
            alias = member.group(1) + "#" + idCounts.merge(member.group(1), 1, Integer::sum);
        }
        ids.put(alias, id);
        return alias;
    }

    private static void replaceIds(Message message, BiFunction<Object, Message, Object> by) {
        for (Message part : Fields.parts(message).toList()) {
            Fields.of(part)
                    .forEach((name, value) -> {
                        if (ID_FIELDS.contains(name)) {
                            Fields.set(part, name, by.apply(value, part));
                        }
                    });
        }
    }

    @Override
    public void close() {
        connections.forEach(Connection::close);
    }
}
