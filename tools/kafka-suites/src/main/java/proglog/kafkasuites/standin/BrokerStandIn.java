package proglog.kafkasuites.standin;

import kafka.server.KafkaBroker;
import org.apache.kafka.common.internals.Plugin;
import org.apache.kafka.metadata.BrokerState;
import org.jspecify.annotations.Nullable;
import scala.Option;

/// A node behind the interface of Kafka's broker. A test can stop it and start it again.
record BrokerStandIn(Cluster cluster, Node node) implements StandIn {

    static KafkaBroker of(Cluster cluster, Node node) {
        return StandIn.of(KafkaBroker.class, new BrokerStandIn(cluster, node));
    }

    @Override
    public @Nullable Object call(String method, Object[] arguments) {
        return switch (method) {
            case "config" -> node.broker();
            case "boundPort" -> node.kafkaPort();
            case "clusterId" -> cluster.clients().metadata(node).clusterId();
            case "metadataCache" -> new Metadata(cluster, node).asCache();
            case "authorizerPlugin" ->
                    node.hasAcl()
                            ? Option.apply(
                                    Plugin.wrapInstance(AuthorizerStandIn.of(cluster), null, ""))
                            : Option.empty();
            case "isShutdown" -> !node.isRunning();
            case "brokerState" -> node.isRunning() ? BrokerState.RUNNING : BrokerState.NOT_RUNNING;
            case "startup" -> {
                cluster.start(node);
                yield null;
            }
            case "shutdown", "awaitShutdown" -> {
                node.stop();
                yield null;
            }
            default -> throw new NeedsInternals("KafkaBroker." + method);
        };
    }
}
