package proglog.agent;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import proglog.HostPort;
import proglog.consensus.ClusterNode;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.EngineKind;
import proglog.consensus.NodeConfig;
import proglog.discovery.Member;
import proglog.discovery.MembershipConfig;
import proglog.discovery.Periods;
import proglog.kafka.KafkaConfig;
import proglog.observability.TelemetryConfig;
import proglog.security.TlsFiles;
import proglog.storage.SegmentedLogConfig;
import proglog.topics.catalogue.BrokerSettings;

/// The validated configuration of a node. Immutable.
///
/// @param node identity, cluster, consensus and membership
/// @param rpcBind address for clients
/// @param admin the admin port
/// @param probeBind address for Kubernetes' health probes, if any
/// @param server TLS files for clients
/// @param peer TLS files for other nodes
/// @param access the ACL
/// @param telemetry metrics and traces
/// @param drainDelay how long a stopping node keeps serving after it reports not ready
/// @param maxLogCopies how many replicas of partitions the node may have
/// @param kafka the port for Kafka's clients, if any
/// @param replaceAfter how long a node may be down before its replicas move; zero means never
/// @param serviceAccount the directory of the pod's Kubernetes token, if any
/// @param transactionMaxTimeout the longest timeout that a transactional producer may ask for
/// @param offsetsRetention how long an idle consumer group keeps its offsets; zero is no limit
/// @param kafkaSettings the settings that have the names of a Kafka broker
public record AgentConfig(
        NodeConfig node,
        InetSocketAddress rpcBind,
        AdminPlace admin,
        Optional<InetSocketAddress> probeBind,
        TlsFiles server,
        TlsFiles peer,
        AccessFiles access,
        TelemetryConfig telemetry,
        Duration drainDelay,
        int maxLogCopies,
        Optional<KafkaConfig> kafka,
        Duration replaceAfter,
        Optional<Path> serviceAccount,
        Duration transactionMaxTimeout,
        Duration offsetsRetention,
        BrokerSettings kafkaSettings) {

    private static final String NAME = "[A-Za-z0-9][-A-Za-z0-9._]{0,62}";
    private static final String CLUSTER = "[a-zA-Z][a-zA-Z0-9_-]{0,62}";
    private static final Duration MIN_TIMEOUT = Duration.ofMillis(100);
    private static final Duration MAX_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration MAX_DELAY = Duration.ofSeconds(5);
    private static final long MIN_BYTES = 64 * 1024;

    /// The files of the ACL.
    ///
    /// @param model the Casbin model
    /// @param policy the rules
    public record AccessFiles(Path model, Path policy) {}

    /// The data directory.
    public Path data() {
        return node.consensus().directory();
    }

    /// The node's zone; empty if it has none.
    public String zone() {
        return node.membership().tags().getOrDefault(Setting.ZONE.key(), "");
    }

    /// The node that `settings` describe. Throws a [ConfigurationException] that names the invalid
    /// setting and its origin.
    public static AgentConfig of(Configuration settings) {
        Addresses addresses = new Addresses(settings);
        return new AgentConfig(
                node(settings, addresses),
                addresses.bound(Setting.RPC_PORT),
                AdminPlace.of(settings, addresses.bound(Setting.ADMIN_PORT)),
                Optional.of(addresses.bound(Setting.PROBE_PORT)).filter(at -> at.getPort() != 0),
                new TlsFiles(
                        settings.path(Setting.SERVER_TLS_CERT_FILE),
                        settings.path(Setting.SERVER_TLS_KEY_FILE),
                        settings.path(Setting.SERVER_TLS_CA_FILE)),
                new TlsFiles(
                        settings.path(Setting.PEER_TLS_CERT_FILE),
                        settings.path(Setting.PEER_TLS_KEY_FILE),
                        settings.path(Setting.PEER_TLS_CA_FILE)),
                new AccessFiles(
                        settings.path(Setting.ACL_MODEL_FILE),
                        settings.path(Setting.ACL_POLICY_FILE)),
                SideSettings.telemetry(settings),
                atMost(settings, Setting.DRAIN_DELAY, MAX_DELAY),
                SettingType.capacity(settings.text(Setting.MAX_LOG_COPIES)),
                SideSettings.kafka(settings, addresses),
                settings.time(Setting.REPLACE_AFTER),
                SideSettings.serviceAccount(settings),
                SideSettings.transactionMaxTimeout(settings),
                SideSettings.offsetsRetention(settings),
                SideSettings.kafkaSettings(settings));
    }

    private static NodeConfig node(Configuration settings, Addresses addresses) {
        settings.require(
                settings.text(Setting.NODE_NAME).matches(NAME),
                Setting.NODE_NAME,
                "1 to 63 letters, digits, dots, hyphens and underscores");
        settings.require(
                settings.text(Setting.CLUSTER_ID).matches(CLUSTER),
                Setting.CLUSTER_ID,
                "a letter and up to 62 letters, digits, hyphens and underscores");
        return new NodeConfig(
                settings.text(Setting.CLUSTER_ID),
                consensus(settings, addresses.self()),
                EngineKind.of(settings.text(Setting.ENGINE)),
                membership(settings, addresses),
                addresses.bound(Setting.RAFT_PORT),
                expectedNodes(settings),
                settings.isOn(Setting.LEAVE_ON_STOP));
    }

    // A DNS name may list only the nodes that run, so one that lists this node alone proves
    // nothing.
    private static int expectedNodes(Configuration settings) {
        String expected = settings.text(Setting.BOOTSTRAP_EXPECT);
        if (!expected.equals("auto")) {
            return SettingType.count(expected);
        }
        return settings.text(Setting.START_JOIN_ADDRS).contains("dns:///") ? 2 : 1;
    }

    private static ConsensusConfig consensus(Configuration settings, ClusterNode self) {
        Duration timeout = atMost(settings, Setting.ELECTION_TIMEOUT, MAX_TIMEOUT);
        settings.require(
                timeout.compareTo(MIN_TIMEOUT) >= 0, Setting.ELECTION_TIMEOUT, "100ms or more");
        long catchUpRate = settings.bytes(Setting.CATCH_UP_RATE);
        // The throttle pauses for at most 100 ms after each MiB, so it cannot go below 10 MiB/s.
        settings.require(catchUpRate >= 10 << 20, Setting.CATCH_UP_RATE, "10MiB or more");
        long retainBytes = settings.bytes(Setting.RETAIN_BYTES);
        Duration retainAge = settings.time(Setting.RETAIN_AGE);
        ConsensusConfig config =
                ConsensusConfig.of(self, settings.path(Setting.DATA_DIR))
                        .withElectionTimeout(timeout)
                        .withFiles(
                                atLeast(settings, Setting.SEGMENT_BYTES),
                                atLeast(settings, Setting.SNAPSHOT_BYTES))
                        .withCatchUpRate(catchUpRate)
                        .withRetention(
                                retainBytes == 0 ? Long.MAX_VALUE : retainBytes,
                                retainAge.isZero() ? SegmentedLogConfig.FOREVER : retainAge);
        return settings.isOn(Setting.BOOTSTRAP)
                ? config.withFounders(List.of(config.self()))
                : config;
    }

    private static MembershipConfig membership(Configuration settings, Addresses addresses) {
        ClusterNode self = addresses.self();
        MembershipConfig alone =
                MembershipConfig.of(
                                self.name(),
                                new HostPort(
                                                settings.text(Setting.BIND_ADDR),
                                                settings.port(Setting.GOSSIP_PORT))
                                        .toString())
                        .withAdvertisedAddress(addresses.host())
                        .withClusterId(settings.text(Setting.CLUSTER_ID))
                        .withPeriods(Periods.quiet())
                        .withTag(Setting.ZONE.key(), settings.text(Setting.ZONE))
                        .withTag(Member.RPC, self.rpcAddress())
                        .withTag(Member.RAFT, self.raftAddress());
        try {
            return alone.withJoin(SettingType.list(settings.text(Setting.START_JOIN_ADDRS)));
        } catch (IllegalArgumentException _) {
            throw ConfigurationException.of(
                    Setting.START_JOIN_ADDRS,
                    settings.given(Setting.START_JOIN_ADDRS),
                    "host:port or dns:///name:port, with commas between them");
        }
    }

    private static Duration atMost(Configuration settings, Setting setting, Duration max) {
        Duration time = settings.time(setting);
        settings.require(time.compareTo(max) <= 0, setting, "at most " + max.toSeconds() + "s");
        return time;
    }

    private static long atLeast(Configuration settings, Setting setting) {
        long bytes = settings.bytes(setting);
        settings.require(bytes >= MIN_BYTES, setting, "64KiB or more");
        return bytes;
    }
}
