package proglog.kafkasuites.standin;

import static scala.jdk.javaapi.CollectionConverters.asJava;
import static scala.jdk.javaapi.CollectionConverters.asScala;

import java.io.IOException;
import java.net.Socket;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import kafka.integration.KafkaServerTestHarness;
import kafka.server.KafkaBroker;
import kafka.server.KafkaConfig;
import net.bytebuddy.implementation.bind.annotation.Argument;
import net.bytebuddy.implementation.bind.annotation.FieldValue;
import net.bytebuddy.implementation.bind.annotation.This;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.test.api.ClusterConfig;
import org.apache.kafka.common.test.api.Type;
import org.junit.jupiter.api.extension.Extension;
import scala.Option;
import scala.collection.Seq;

/// What the [Seams] call. A method has the name of the method of Kafka that it replaces.
public final class Hooks {

    private Hooks() {}

    public static List<Extension> getAdditionalExtensions(
            @FieldValue("clusterConfig") ClusterConfig config,
            @FieldValue("isCombined") boolean isCombined) {
        Type type = isCombined ? Type.CO_KRAFT : Type.KRAFT;
        return List.of(new ClusterExtension(new ClusterStandIn(config, type)));
    }

    public static KafkaBroker createBrokerFromConfig(
            @This KafkaServerTestHarness test, @Argument(0) KafkaConfig broker) {
        Cluster cluster = Stage.cluster(asJava(test.configs()));
        return BrokerStandIn.of(cluster, cluster.node(broker.nodeId()));
    }

    public static boolean hasAliveBroker(KafkaBroker asked, int id) {
        return asked.metadataCache().hasAliveBroker(id);
    }

    public static Seq<?> controllerServers() {
        return asScala(List.of());
    }

    public static scala.collection.immutable.Map<?, ?> createOffsetsTopicWithAdmin() {
        Stage.cluster().clients().awaitCoordinator();
        return scala.collection.immutable.Map.from(asScala(Map.of()));
    }

    public static String bootstrapServers(Seq<KafkaBroker> brokers, ListenerName listener) {
        Cluster cluster = Stage.cluster();
        List<Node> nodes =
                asJava(brokers).stream().map(one -> cluster.node(one.config().nodeId())).toList();
        return cluster.clients().bootstrapServers(nodes, listener);
    }

    public static Socket connect(@Argument(1) ListenerName listener) throws IOException {
        return Stage.cluster().clients().connect(Stage.cluster().running().getFirst(), listener);
    }

    public static Map<String, Uuid> topicIds() {
        return Metadata.of(Stage.cluster()).topicIds();
    }

    public static scala.collection.immutable.Map<String, Uuid> getTopicIds() {
        return scala.collection.immutable.Map.from(asScala(topicIds()));
    }

    public static scala.collection.immutable.Map<Uuid, String> getTopicNames() {
        Map<Uuid, String> names = new HashMap<>();
        topicIds().forEach((name, id) -> names.put(id, name));
        return scala.collection.immutable.Map.from(asScala(names));
    }

    public static void ensureConsistentKRaftMetadata() {
        Metadata.awaitAgreement(Stage.cluster());
    }

    public static int waitUntilLeaderIsKnown(@Argument(1) TopicPartition partition) {
        return awaitLeader(partition, _ -> true);
    }

    public static int awaitLeaderChange(
            @Argument(1) TopicPartition partition,
            @Argument(2) Option<Integer> old,
            @Argument(3) Option<Integer> expected) {
        return awaitLeader(
                partition, id -> expected.isDefined() ? expected.contains(id) : !old.contains(id));
    }

    private static int awaitLeader(TopicPartition partition, IntPredicate isWanted) {
        Cluster.await(
                partition + " has not got the expected leader",
                () -> leader(partition) >= 0 && isWanted.test(leader(partition)));
        return leader(partition);
    }

    private static int leader(TopicPartition partition) {
        return Metadata.of(Stage.cluster()).leaders().getOrDefault(partition, -1);
    }

    public static void verifyTopicDeletion(String topic) {
        Cluster cluster = Stage.cluster();
        for (Node node : cluster.running()) {
            Cluster.await(
                    "broker %s still lists the topic %s".formatted(node.id(), topic),
                    () -> new Metadata(cluster, node).partitionCount(topic).isEmpty());
        }
    }

    /// Moves to the end of `table` what a node does not serve: the requests of share groups and
    /// streams groups, and two whose responses the test reads only in a later version.
    public static void putServedFirst(scala.collection.mutable.Map<ApiKeys, Object> table) {
        for (ApiKeys api : List.copyOf(asJava(table).keySet())) {
            if (api.name().matches("PRODUCE|FIND_COORDINATOR|.*SHARE_.*|STREAMS_.*")) {
                table.put(api, table.remove(api).get());
            }
        }
    }

    public static AbstractConfig secure(AbstractConfig client) {
        return Stage.clusterIfAny().map(cluster -> cluster.clients().secure(client)).orElse(client);
    }

    /// A test that builds a request itself takes the latest version for granted, where a client
    /// would ask the broker. Such a test is told the latest version that the nodes serve. For
    /// Kafka's clients and for the nodes, `latest` stays as it is.
    public static short latestVersion(ApiKeys api, short latest) {
        boolean isForTest =
                StackWalker.getInstance()
                        .walk(frames ->
                                frames.skip(1)
                                        .map(StackWalker.StackFrame::getClassName)
                                        .dropWhile(
                                                type -> type.startsWith("org.apache.kafka.common."))
                                        .limit(1)
                                        .anyMatch(type -> type.startsWith("kafka.")));
        return Stage.clusterIfAny()
                .filter(_ -> isForTest)
                .map(cluster -> cluster.latestVersion(api, latest))
                .orElse(latest);
    }
}
