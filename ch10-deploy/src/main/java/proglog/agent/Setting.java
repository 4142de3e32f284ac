package proglog.agent;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import proglog.consensus.ConsensusConfig;

/// The settings of a node, from flags, the environment or a file.
///
/// This list is also the source of `proglog config` and of the table in
/// `docs/reference/settings.md`.
public enum Setting {
    CONFIG_FILE(
            SettingType.PATH,
            "proglog.yaml",
            "YAML file with settings; must exist if it is named explicitly"),
    DATA_DIR(SettingType.PATH, "data", "directory for all data of the node"),
    NODE_NAME(
            SettingType.TEXT,
            "localhost",
            "name of this node, unique in the cluster; by default HOSTNAME"),
    ZONE(
            SettingType.ZONE,
            "",
            "availability zone or rack of this node; a partition's replicas go to different zones"),
    CLUSTER_ID(
            SettingType.TEXT,
            "proglog",
            "id of the cluster; nodes with another id, or of another restore or recovery, are"
                    + " rejected"),
    BIND_ADDR(SettingType.TEXT, "127.0.0.1", "address on which all ports listen"),
    ADVERTISE_ADDR(
            SettingType.TEXT,
            "",
            "address at which other nodes reach this node; its certificates must name it; by"
                    + " default bind-addr"),
    ADVERTISE_RPC_ADDR(
            SettingType.PLACE,
            "",
            "host:port that clients use, if it differs from advertise-addr and rpc-port"),
    ADVERTISE_ADMIN_ADDR(
            SettingType.PLACE,
            "",
            "host:port that browsers use for the console, if it differs from advertise-addr and"
                    + " admin-port"),
    RPC_PORT(SettingType.PORT, "8400", "port for clients"),
    GOSSIP_PORT(SettingType.ANY_PORT, "8401", "port for discovery between nodes"),
    RAFT_PORT(SettingType.PORT, "8402", "port for Raft traffic between nodes"),
    ADMIN_PORT(SettingType.ANY_PORT, "8403", "port for operators: console, health, metrics"),
    ADMIN_OPEN(
            SettingType.SWITCH,
            "false",
            "let anyone who can reach the admin port read health and metrics, which name all"
                    + " topics and groups"),
    ADMIN_TRUST_LOCAL(
            SettingType.SWITCH,
            "false",
            "let every user of this machine read and append on the admin port without a"
                    + " credential, whatever the ACL says"),
    ADMIN_TOKEN_FILE(
            SettingType.PATH,
            "",
            "file with a token for the console and the admin port, at a loopback address or"
                    + " through a forwarded port; reloaded"),
    ADMIN_TOKEN_PRINCIPAL(
            SettingType.TEXT,
            "root",
            "principal in the ACL of a request with the token of admin-token-file"),
    METRICS_TOKEN_FILE(
            SettingType.PATH,
            "",
            "file with a token that reads only health and metrics, for Prometheus; reloaded"),
    PROBE_PORT(
            SettingType.ANY_PORT,
            "0",
            "port for Kubernetes' gRPC health probes, in plaintext; 0 disables the port"),
    KAFKA_PORT(SettingType.ANY_PORT, "0", "port for Kafka's clients; 0 disables the port"),
    ADVERTISE_KAFKA_ADDR(
            SettingType.PLACE,
            "",
            "host:port that Kafka's clients use, if it differs from advertise-addr and"
                    + " kafka-port"),
    KAFKA_PLAINTEXT(
            SettingType.SWITCH,
            "false",
            "serve kafka-port without TLS, authentication or ACL; only on a loopback address"),
    KAFKA_LISTENERS(
            SettingType.LIST,
            "",
            "listeners for Kafka's clients, beside or instead of kafka-port, such as"
                    + " PLAINTEXT://:9092,SSL://:9093; without a host, on bind-addr"),
    KAFKA_ADVERTISED_LISTENERS(
            SettingType.LIST,
            "",
            "NAME://host:port that the clients of a listener use, if it differs from"
                    + " advertise-addr and the listener's port"),
    KAFKA_PROTOCOL_MAP(
            SettingType.LIST,
            "",
            "protocols of the listeners that have other names, such as"
                    + " INTERNAL:PLAINTEXT,EXTERNAL:SASL_SSL"),
    KAFKA_SSL_CLIENT_AUTH(
            SettingType.CLIENT_AUTH,
            "required",
            "whether a client of kafka-port or an SSL listener needs a certificate: required,"
                    + " requested or none; one without is User:ANONYMOUS"),
    KAFKA_SSL_ENABLED_PROTOCOLS(
            SettingType.LIST,
            "TLSv1.3",
            "versions of TLS for Kafka's clients: TLSv1.3, TLSv1.2, or both"),
    KAFKA_AUTO_CREATE(
            SettingType.LIMIT,
            "0",
            "number of partitions of a topic that is created on first use; 0 disables"
                    + " automatic creation"),
    KAFKA_SETTINGS(
            SettingType.LIST,
            "",
            "defaults for topics and timers of groups under Kafka's names, such as"
                    + " num.partitions=3,log.cleanup.policy=compact"),
    TRANSACTION_MAX_TIMEOUT(
            SettingType.TIME,
            "12h",
            "longest transaction.timeout.ms that a producer may ask for, from 1s to 12h"),
    OFFSETS_RETENTION(
            SettingType.TIME,
            "0s",
            "how long a consumer group keeps offsets that it does not use, in whole minutes;"
                    + " Kafka's offsets.retention.minutes; 0s keeps them as long as their topic"),
    START_JOIN_ADDRS(
            SettingType.LIST, "", "addresses of nodes to join: host:port, or dns:///name:port"),
    BOOTSTRAP(
            SettingType.SWITCH,
            "false",
            "with an empty disk, start a new cluster once all of start-join-addrs respond and none"
                    + " belongs to a cluster"),
    BOOTSTRAP_EXPECT(
            SettingType.COUNT,
            "auto",
            "how many nodes must be present before a new cluster is bootstrapped; auto is 2 if"
                    + " start-join-addrs has a dns:/// name, and otherwise 1"),
    LEAVE_ON_STOP(
            SettingType.SWITCH,
            "false",
            "on shutdown, leave the voters and give up all replicas; for a node that will not"
                    + " come back"),
    SERVICE_ACCOUNT_DIR(
            SettingType.PATH,
            "",
            "directory with a pod's Kubernetes token; a pod that a scale-down removes then gives up"
                    + " its replicas"),
    REPLACE_AFTER(
            SettingType.TIME,
            "5m",
            "how long a node may be down before its replicas move to other nodes; 0s means never"),
    ENGINE(SettingType.ENGINE, "jraft", "Raft implementation"),
    ACL_MODEL_FILE(SettingType.PATH, "acl/model.conf", "Casbin model that interprets the policy"),
    ACL_POLICY_FILE(SettingType.PATH, "acl/policy.csv", "the ACL; reloaded when the file changes"),
    USERS_FILE(
            SettingType.PATH,
            "",
            "passwords for Kafka's clients; reloaded; by default users.scram beside"
                    + " acl-policy-file"),
    SERVER_TLS_CERT_FILE(
            SettingType.PATH, "certs/server.pem", "certificate that the node presents to clients"),
    SERVER_TLS_KEY_FILE(
            SettingType.PATH, "certs/server-key.pem", "private key of the certificate for clients"),
    SERVER_TLS_CA_FILE(SettingType.PATH, "certs/ca.pem", "CA that signs client certificates"),
    PEER_TLS_CERT_FILE(
            SettingType.PATH,
            "certs/peer.pem",
            "certificate that the node presents to other nodes"),
    PEER_TLS_KEY_FILE(
            SettingType.PATH,
            "certs/peer-key.pem",
            "private key of the certificate for other nodes"),
    PEER_TLS_CA_FILE(SettingType.PATH, "certs/ca.pem", "CA that signs the certificates of nodes"),
    ELECTION_TIMEOUT(
            SettingType.TIMEOUT,
            ConsensusConfig.ELECTION_TIMEOUT_SECONDS + "s",
            "how long a node waits for its leader before it starts an election, from 100ms to 1m;"
                    + " 300 means 300ms"),
    SEGMENT_BYTES(SettingType.BYTES, "64MiB", "size at which the log rolls to a new segment"),
    SNAPSHOT_BYTES(SettingType.BYTES, "1GiB", "how much the log grows between two snapshots"),
    CATCH_UP_RATE(
            SettingType.BYTES,
            "100MiB",
            "replication throttle in bytes/s for followers that catch up while clients append;"
                    + " at least 10MiB"),
    RETAIN_BYTES(
            SettingType.BYTES,
            "0",
            "keep the newest records of this total size, and delete older ones; 0 means no limit"),
    RETAIN_AGE(
            SettingType.TIME, "0s", "delete records that are older than this; 0s means no limit"),
    MAX_LOG_COPIES(
            SettingType.CAPACITY,
            "auto",
            "maximum number of replicas of partitions on this node; auto follows from the heap and"
                    + " the limit of open files"),
    DRAIN_DELAY(
            SettingType.TIME,
            "0s",
            "how long a stopping node keeps serving after it reports not ready, so that load"
                    + " balancers notice; at most 5s"),
    OTLP_ENDPOINT(
            SettingType.URL,
            "",
            "URL for traces and metrics, OTLP over HTTP; empty disables the export"),
    TRACE_RATIO(SettingType.RATIO, "0.1", "fraction of requests that are traced"),
    TRACE_PRODUCE(SettingType.SWITCH, "false", "trace every append");

    private static final String PREFIX = "PROGLOG_";

    private final SettingType type;
    private final String fallback;
    private final String description;

    Setting(SettingType type, String fallback, String description) {
        this.type = type;
        this.fallback = fallback;
        this.description = description;
    }

    /// The name in a file, and after `--` as a flag: `rpc-port`.
    public String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// The environment variable: `PROGLOG_RPC_PORT`.
    public String variable() {
        return PREFIX + name();
    }

    /// The type of its value.
    public SettingType type() {
        return type;
    }

    /// The default.
    public String fallback() {
        return fallback;
    }

    /// The description, for `--help` and the manual.
    public String description() {
        return description;
    }

    /// The setting with this key.
    static Optional<Setting> of(String key) {
        return Arrays.stream(values()).filter(one -> one.key().equals(key)).findFirst();
    }
}
