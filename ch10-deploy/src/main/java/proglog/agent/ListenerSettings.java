package proglog.agent;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import proglog.HostPort;
import proglog.consensus.EngineKind;
import proglog.kafka.network.KafkaListener;
import proglog.kafka.network.KafkaListener.Protocol;
import proglog.kafka.network.ListenerAddress;

/// Reads a node's listeners for Kafka's clients: that of `kafka-port`, and those of
/// `kafka-listeners`. Unless a listener names a host, Kafka's clients are told the host that ours
/// are told. Immutable.
record ListenerSettings(Configuration settings, Addresses addresses) {

    private static final List<Protocol> PROTOCOLS =
            List.of(Protocol.PLAINTEXT, Protocol.SSL, Protocol.SASL_PLAINTEXT, Protocol.SASL_SSL);
    private static final List<Setting> PORTS =
            List.of(
                    Setting.RPC_PORT,
                    Setting.GOSSIP_PORT,
                    Setting.RAFT_PORT,
                    Setting.ADMIN_PORT,
                    Setting.PROBE_PORT,
                    Setting.KAFKA_PORT);

    /// All listeners, with that of `kafka-port` first. Throws a [ConfigurationException].
    List<KafkaListener> read() {
        List<KafkaListener> named = named();
        requireOwnPorts(named);
        List<KafkaListener> all = new ArrayList<>();
        if (settings.port(Setting.KAFKA_PORT) != 0) {
            all.add(ofKafkaPort());
        } else if (!named.isEmpty()) { // the operator would expect these two to apply
            settings.require(
                    settings.text(Setting.ADVERTISE_KAFKA_ADDR).isEmpty(),
                    Setting.ADVERTISE_KAFKA_ADDR,
                    "empty without kafka-port; use kafka-advertised-listeners");
            settings.require(
                    !settings.isOn(Setting.KAFKA_PLAINTEXT),
                    Setting.KAFKA_PLAINTEXT,
                    "false without kafka-port; each of kafka-listeners has its own protocol");
        }
        all.addAll(named);
        return all;
    }

    private KafkaListener ofKafkaPort() {
        InetSocketAddress bind = addresses.bound(Setting.KAFKA_PORT);
        settings.require(hasTopics(), Setting.KAFKA_PORT, "0, unless the engine is jraft");
        boolean isPlaintext = settings.isOn(Setting.KAFKA_PLAINTEXT);
        settings.require(
                !isPlaintext || bind.getAddress().isLoopbackAddress(),
                Setting.KAFKA_PLAINTEXT,
                "false, unless bind-addr is a loopback address");
        String advertised = settings.text(Setting.ADVERTISE_KAFKA_ADDR);
        return new KafkaListener(
                KafkaListener.OF_KAFKA_PORT,
                isPlaintext ? Protocol.PLAINTEXT_WITHOUT_ACL : Protocol.SSL_OR_SASL_SSL,
                bind,
                advertised.isEmpty()
                        ? new HostPort(usualHost(), bind.getPort())
                        : HostPort.parse(advertised));
    }

    private boolean hasTopics() {
        return EngineKind.of(settings.text(Setting.ENGINE)) == EngineKind.JRAFT;
    }

    private String usualHost() {
        return HostPort.parse(addresses.self().rpcAddress()).host();
    }

    private List<KafkaListener> named() {
        Map<String, ListenerAddress> bound = byName(Setting.KAFKA_LISTENERS);
        settings.require(
                bound.isEmpty() || hasTopics(),
                Setting.KAFKA_LISTENERS,
                "empty, unless the engine is jraft");
        Map<String, ListenerAddress> advertised = byName(Setting.KAFKA_ADVERTISED_LISTENERS);
        advertised.values().forEach(one -> requireAdvertisable(one, bound));
        Map<String, Protocol> protocols = protocols();
        return bound.values().stream()
                .map(one ->
                        new KafkaListener(
                                one.name(),
                                protocol(one.name(), protocols),
                                bind(one),
                                advertised(advertised.getOrDefault(one.name(), one))))
                .toList();
    }

    private Map<String, ListenerAddress> byName(Setting setting) {
        Map<String, ListenerAddress> byName = new LinkedHashMap<>();
        for (ListenerAddress one : parse(setting, ListenerAddress::parseAll)) {
            if (one.name().equals("CONTROLLER")) {
                throw invalid(setting, "has %s, but Proglog has no controllers; leave it out", one);
            }
            if (one.name().equals(KafkaListener.OF_KAFKA_PORT)) {
                throw invalid(
                        setting, "has %s, but that name is for kafka-port; choose another", one);
            }
            if (byName.put(one.name(), one) != null) {
                throw invalid(
                        setting,
                        "has the name %s twice; give each listener its own, such as INTERNAL and"
                                + " EXTERNAL, and their protocols in kafka-protocol-map",
                        one.name());
            }
        }
        return byName;
    }

    private void requireAdvertisable(ListenerAddress one, Map<String, ListenerAddress> bound) {
        if (!bound.containsKey(one.name())) {
            throw invalid(
                    Setting.KAFKA_ADVERTISED_LISTENERS,
                    "has %s, but kafka-listeners has no listener of that name; add it there",
                    one);
        }
        if (!one.host().isEmpty() && !one.isCallable()) {
            throw invalid(
                    Setting.KAFKA_ADVERTISED_LISTENERS,
                    "has %s, which no client can call; name a host, or leave the host out",
                    one);
        }
    }

    // As in Kafka, a protocol is also the name of a listener that has it.
    private Map<String, Protocol> protocols() {
        Map<String, Protocol> protocols = new LinkedHashMap<>();
        PROTOCOLS.forEach(one -> protocols.put(one.name(), one));
        parse(Setting.KAFKA_PROTOCOL_MAP, ListenerAddress::parseProtocols)
                .forEach((name, protocol) -> protocols.put(name, mapped(protocol)));
        return protocols;
    }

    private Protocol mapped(String protocol) {
        return PROTOCOLS.stream()
                .filter(one -> one.name().equals(protocol))
                .findAny()
                .orElseThrow(() ->
                        invalid(
                                Setting.KAFKA_PROTOCOL_MAP,
                                "has the unknown protocol %s; use one of " + PROTOCOLS,
                                protocol));
    }

    private Protocol protocol(String name, Map<String, Protocol> protocols) {
        return Optional.ofNullable(protocols.get(name))
                .orElseThrow(() ->
                        invalid(
                                Setting.KAFKA_LISTENERS,
                                "has %1$s, which is none of the protocols "
                                        + PROTOCOLS
                                        + "; if it is a name, set kafka-protocol-map to"
                                        + " %1$s:<protocol>",
                                name));
    }

    private InetSocketAddress bind(ListenerAddress one) {
        try {
            return new InetSocketAddress(
                    one.host().isEmpty()
                            ? addresses.bound(Setting.RPC_PORT).getAddress()
                            : InetAddress.getByName(one.host()),
                    one.port());
        } catch (UnknownHostException _) {
            throw invalid(
                    Setting.KAFKA_LISTENERS,
                    "has %s, whose host is unknown; name an address of this machine",
                    one);
        }
    }

    private HostPort advertised(ListenerAddress one) {
        return new HostPort(one.isCallable() ? one.host() : usualHost(), one.port());
    }

    private void requireOwnPorts(List<KafkaListener> named) {
        Map<String, InetSocketAddress> taken = new LinkedHashMap<>();
        PORTS.forEach(port -> taken.put(port.key(), addresses.bound(port)));
        for (KafkaListener one : named) {
            taken.forEach((owner, address) -> {
                if (overlap(one.bind(), address)) {
                    throw invalid(
                            Setting.KAFKA_LISTENERS,
                            "gives %s the port %s, which %s has too; choose another port",
                            one.name(),
                            address.getPort(),
                            owner);
                }
            });
            taken.put(one.name(), one.bind());
        }
    }

    private static boolean overlap(InetSocketAddress one, InetSocketAddress other) {
        return one.getPort() != 0
                && one.getPort() == other.getPort()
                && (one.equals(other)
                        || one.getAddress().isAnyLocalAddress()
                        || other.getAddress().isAnyLocalAddress());
    }

    private <T> T parse(Setting setting, Function<String, T> parser) {
        try {
            return parser.apply(settings.text(setting));
        } catch (IllegalArgumentException malformed) {
            throw invalid(setting, "%s", String.valueOf(malformed.getMessage()));
        }
    }

    @SuppressWarnings("AnnotateFormatMethod") // this module does not depend on that annotation
    private ConfigurationException invalid(Setting setting, String fault, Object... values) {
        return new ConfigurationException(
                "%s (%s) %s"
                        .formatted(
                                setting.key(),
                                settings.given(setting).origin(),
                                fault.formatted(values)));
    }
}
