package proglog.agent;

import java.util.ArrayList;
import java.util.List;
import proglog.HostPort;
import proglog.kafka.network.KafkaListener;
import proglog.topics.Endpoint;

/// Lists the ports of a node whose addresses its clients are told.
final class Endpoints {

    private Endpoints() {}

    static List<Endpoint> of(AgentConfig config) {
        HostPort rpc = HostPort.parse(config.node().self().rpcAddress());
        List<Endpoint> all = new ArrayList<>();
        all.add(new Endpoint(Setting.ADVERTISE_RPC_ADDR.key(), config.rpcBind(), rpc, true));
        config.kafka().ifPresent(kafka -> kafka.listeners().forEach(one -> all.add(of(one))));
        return all;
    }

    private static Endpoint of(KafkaListener listener) {
        Setting setting =
                listener.name().equals(KafkaListener.OF_KAFKA_PORT)
                        ? Setting.ADVERTISE_KAFKA_ADDR
                        : Setting.KAFKA_ADVERTISED_LISTENERS;
        return new Endpoint(
                setting.key(),
                listener.bind(),
                listener.advertised(),
                listener.protocol().isEncrypted());
    }
}
