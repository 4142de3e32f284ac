package proglog.kafkasuites.standin;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import kafka.server.ControllerServer;
import kafka.server.KafkaBroker;
import kafka.server.KafkaConfig;
import org.apache.kafka.clients.consumer.GroupProtocol;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.test.ClusterInstance;
import org.apache.kafka.common.test.api.ClusterConfig;
import org.apache.kafka.common.test.api.Type;
import org.apache.kafka.server.fault.FaultHandlerException;

/// The cluster that a test with `@ClusterTest` gets.
final class ClusterStandIn implements ClusterInstance {

    private final ClusterConfig config;
    private final Type type;
    private volatile boolean isStarted;
    private volatile boolean isStopped;

    ClusterStandIn(ClusterConfig config, Type type) {
        this.config = config;
        this.type = type;
    }

    private Cluster cluster() {
        return Stage.clusterIfAny().orElseGet(() -> Stage.cluster(brokerConfigs()));
    }

    private List<KafkaConfig> brokerConfigs() {
        List<KafkaConfig> all = new ArrayList<>();
        String listener = clientListener().value();
        for (int id = 0; id < Stage.granted(config.numBrokers()); id++) {
            Map<String, String> own = new HashMap<>();
            own.put("process.roles", "broker");
            own.put("node.id", String.valueOf(id));
            own.put("listeners", listener + "://localhost:0");
            own.put("inter.broker.listener.name", listener);
            own.put("listener.security.protocol.map", listener + ":PLAINTEXT,CONTROLLER:PLAINTEXT");
            own.put("controller.listener.names", "CONTROLLER");
            own.put("controller.quorum.voters", "3000@localhost:0");
            own.put("unstable.api.versions.enable", "true");
            own.put("group.consumer.assignment.interval.ms", "0"); // a node assigns at once
            own.putAll(config.serverProperties());
            own.putAll(config.perServerOverrideProperties().getOrDefault(id, Map.of()));
            all.add(new KafkaConfig(own, false));
        }
        return all;
    }

    @Override
    public Type type() {
        return type;
    }

    @Override
    public ClusterConfig config() {
        return config;
    }

    @Override
    public Map<Integer, KafkaBroker> brokers() {
        Map<Integer, KafkaBroker> all = new TreeMap<>();
        cluster().nodes().forEach(node -> all.put(node.id(), BrokerStandIn.of(cluster(), node)));
        return all;
    }

    @Override
    public ListenerName clientListener() {
        return config.brokerListenerName();
    }

    @Override
    public String bootstrapServers() {
        return cluster().clients().bootstrapServers(cluster().nodes(), clientListener());
    }

    @Override
    public List<Integer> brokerBoundPorts() {
        return cluster().nodes().stream().map(Node::kafkaPort).toList();
    }

    @Override
    public String clusterId() {
        return cluster().clients().metadata(cluster().running().getFirst()).clusterId();
    }

    @Override
    public Set<GroupProtocol> supportedGroupProtocols() {
        return Set.of(GroupProtocol.CLASSIC, GroupProtocol.CONSUMER);
    }

    @Override
    public void start() {
        isStarted = true;
        cluster().start();
    }

    @Override
    public boolean started() {
        return isStarted;
    }

    @Override
    public void stop() {
        isStopped = true;
        cluster().nodes().forEach(Node::stop);
    }

    @Override
    public boolean stopped() {
        return isStopped;
    }

    @Override
    public void shutdownBroker(int id) {
        cluster().node(id).stop();
    }

    @Override
    public void startBroker(int id) {
        cluster().start(cluster().node(id));
    }

    @Override
    public void waitForReadyBrokers() {
        for (Node node : cluster().running()) {
            Cluster.await("broker %s is not ready".formatted(node.id()), node::isReady);
        }
    }

    @Override
    public void createTopic(
            String name, int partitions, short replicas, Map<String, String> settings)
            throws InterruptedException {
        if (name.equals(Topic.GROUP_METADATA_TOPIC_NAME)) {
            cluster().clients().awaitCoordinator();
            return;
        }
        ClusterInstance.super.createTopic(
                name, partitions, (short) Stage.granted(replicas), settings);
    }

    @Override
    public void waitTopicDeletion(String topic) {
        Hooks.verifyTopicDeletion(topic);
    }

    @Override
    public void ensureConsistentMetadata(
            Collection<KafkaBroker> brokers, Collection<ControllerServer> controllers) {
        Metadata.awaitAgreement(cluster());
    }

    @Override
    public Map<Integer, ControllerServer> controllers() {
        return Map.of();
    }

    @Override
    public Set<Integer> controllerIds() {
        throw new NeedsInternals("a controller");
    }

    // Each client gets its certificate when it connects.
    @Override
    public Map<String, Object> setClientSslConfig(Map<String, Object> settings) {
        return settings;
    }

    @Override
    public void restartBroker(int id, Map<String, Object> settings) {
        throw new NeedsInternals("a restart with other settings");
    }

    @Override
    public void restartBrokersWithSwappedClientListenerPorts(int first, int second) {
        throw new NeedsInternals("the brokers' sockets");
    }

    @Override
    public ListenerName controllerListenerName() {
        throw new NeedsInternals("a controller's listener");
    }

    @Override
    public String bootstrapControllers() {
        throw new NeedsInternals("a controller's listener");
    }

    @Override
    public Optional<FaultHandlerException> firstFatalException() {
        throw new NeedsInternals("the fault handler");
    }

    @Override
    public Optional<FaultHandlerException> firstNonFatalException() {
        throw new NeedsInternals("the fault handler");
    }
}
