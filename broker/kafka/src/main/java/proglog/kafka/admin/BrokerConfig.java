package proglog.kafka.admin;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsSynonym;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigType;
import proglog.kafka.network.Brokers;
import proglog.kafka.network.Listeners;
import proglog.kafka.protocol.DevAdvice;
import proglog.kafka.protocol.ServedVersions;
import proglog.topics.ConfigRepository;
import proglog.topics.Expiry;
import proglog.topics.MetadataCache;
import proglog.topics.Transactions;
import proglog.topics.catalogue.BrokerSettings;
import proglog.topics.catalogue.TopicSetting;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry;

/// The settings of this broker under Kafka's names, with its defaults for topics. None can be
/// changed. Thread-safe.
///
/// @param autoCreated the partitions of a topic that is created on first use, or 0
record BrokerConfig(
        MetadataCache metadata,
        ConfigRepository configs,
        Transactions transactions,
        Expiry expiry,
        int autoCreated,
        Listeners listeners) {

    private static final String PARTITIONS = "num.partitions";
    private static final Pattern ONLY_OF_TOPICS =
            Pattern.compile(".*\\.throttled\\.replicas|remote\\.(storage|log)\\..*|errors\\..*");

    /// Whether a broker of Kafka has a default for `setting`.
    static boolean hasDefaultOf(TopicSetting setting) {
        return !ONLY_OF_TOPICS.matcher(setting.name()).matches();
    }

    /// The partitions of a topic whose creator does not say. Without `num.partitions`, they are
    /// those of a topic that is created on first use.
    static int partitions(BrokerSettings settings, int autoCreated) {
        return settings.given().containsKey(PARTITIONS)
                ? settings.number(PARTITIONS)
                : Math.max(1, autoCreated);
    }

    /// The source of the value of the broker's setting `name`.
    static ConfigSource source(String name, BrokerSettings settings) {
        return settings.given().containsKey(name)
                ? ConfigSource.STATIC_BROKER_CONFIG
                : ConfigSource.DEFAULT_CONFIG;
    }

    /// All settings, by name. As in Kafka, a broker describes only itself.
    List<DescribeConfigsResourceResult> describe(String broker, boolean withSynonyms) {
        Brokers brokers = Brokers.of(metadata);
        int id = brokers.id(metadata.self());
        if (!broker.equals(String.valueOf(id))) {
            throw Errors.INVALID_REQUEST.exception(
                    "this is the broker %s; ask each broker for its own settings".formatted(id));
        }
        int replicas = Math.min(3, brokers.nodes().size());
        Map<String, DescribeConfigsResourceResult> all = new TreeMap<>();
        Stream.of(own(brokers, replicas), ofListeners(), defaults(replicas), given())
                .flatMap(some -> some)
                .forEach(one -> all.putIfAbsent(one.name(), one));
        return all.values().stream().map(one -> withSynonyms ? withSynonym(one) : one).toList();
    }

    // Those that are no default of a topic are numbers.
    private Stream<DescribeConfigsResourceResult> given() {
        return configs.brokerSettings().given().entrySet().stream()
                .map(one ->
                        setting(one.getKey(), one.getValue(), aboutGiven())
                                .setConfigType(ConfigType.INT.id()));
    }

    private static String aboutGiven() {
        return DevAdvice.choose(
                "Set by the KAFKA_ variable of this name.", "Set by kafka-settings.");
    }

    private Stream<DescribeConfigsResourceResult> own(Brokers brokers, int replicas) {
        int id = brokers.id(metadata.self());
        String autoCreate =
                DevAdvice.choose(
                        "Set by the KAFKA_ variable of this name.", "Set by kafka-auto-create.");
        return Stream.of(
                setting("auto.create.topics.enable", autoCreated > 0, autoCreate),
                setting(
                        "auto.leader.rebalance.enable",
                        true,
                        "A preferred replica leads once it is in sync."),
                setting("broker.id", id, "The same as node.id."),
                setting("broker.rack", "", "Set by zone.").setValue(brokers.rack(metadata.self())),
                setting("default.replication.factor", replicas, "Applies to every topic."),
                setting("delete.topic.enable", true, "Requires the manage permission."),
                setting(
                        "inter.broker.protocol.version",
                        ServedVersions.KAFKA_RELEASE,
                        "This is Proglog. It has at least this release's version of each request"
                                + " that it serves."),
                setting("node.id", id, "The id of the node " + metadata.self() + "."),
                setting(
                        PARTITIONS,
                        partitions(configs.brokerSettings(), autoCreated),
                        aboutGiven()),
                offsetsRetention(),
                setting(
                        "offsets.topic.replication.factor",
                        replicas,
                        "Of the partition kafka:groups."),
                setting(
                        "transaction.max.timeout.ms",
                        Math.toIntExact(transactions.maxTimeout().toMillis()),
                        DevAdvice.choose(
                                "Set by the KAFKA_ variable of this name.",
                                "Set by transaction-max-timeout.")));
    }

    // Kafka has no value for an unlimited retention, and tools expect a positive number.
    private DescribeConfigsResourceResult offsetsRetention() {
        int minutes = Math.toIntExact(expiry.offsetsRetention().time().toMinutes());
        String about =
                DevAdvice.choose(
                        "Set by the KAFKA_ variable of this name.", "Set by offsets-retention.");
        String name = "offsets.retention.minutes";
        return minutes > 0
                ? setting(name, minutes, about)
                : setting(name, Integer.MAX_VALUE, about + " Without that, no offset expires.")
                        .setConfigSource(ConfigSource.DEFAULT_CONFIG.id());
    }

    private Stream<DescribeConfigsResourceResult> ofListeners() {
        String about =
                DevAdvice.choose(
                        "Set by --port, or by the KAFKA_ variable of this name.",
                        "Set by kafka-port, and by kafka-listeners and its two companions.");
        return listeners.settings().entrySet().stream()
                .map(one ->
                        setting(one.getKey(), one.getValue(), about)
                                .setConfigType(
                                        (one.getKey().endsWith("listeners")
                                                        ? ConfigType.LIST
                                                        : ConfigType.STRING)
                                                .id()));
    }

    // What a new topic would show.
    private Stream<DescribeConfigsResourceResult> defaults(int replicas) {
        PartitionEntry.Builder partition = configs.usual().toBuilder();
        Stream.generate(ReplicaEntry::getDefaultInstance)
                .limit(replicas)
                .forEach(partition::addReplicas);
        return configs.settings(partition.build()).stream()
                .filter(BrokerConfig::hasDefaultOf)
                .map(one ->
                        setting(
                                        one.brokerName(),
                                        one.defaultValue(),
                                        "The default of a topic's " + one.name() + ".")
                                .setConfigType(ConfigType.valueOf(one.type()).id())
                                .setConfigSource(
                                        source(one.brokerName(), configs.brokerSettings()).id()));
    }

    private static DescribeConfigsResourceResult setting(String name, Object value, String about) {
        ConfigType type =
                switch (value) {
                    case Boolean _ -> ConfigType.BOOLEAN;
                    case Integer _ -> ConfigType.INT;
                    default -> ConfigType.STRING;
                };
        return new DescribeConfigsResourceResult()
                .setName(name)
                .setValue(value.toString())
                .setConfigType(type.id())
                .setConfigSource(ConfigSource.STATIC_BROKER_CONFIG.id())
                .setReadOnly(true)
                .setDocumentation(about);
    }

    private static DescribeConfigsResourceResult withSynonym(DescribeConfigsResourceResult one) {
        return one.setSynonyms(
                List.of(
                        new DescribeConfigsSynonym()
                                .setName(one.name())
                                .setValue(one.value())
                                .setSource(one.configSource())));
    }

    /// Accepts only deletions, which are done already: a broker has no dynamic settings.
    /// `kafka-reassign-partitions` deletes its throttles after each verification and cancellation.
    static void requireNoChange(Collection<AlterableConfig> operations) {
        for (AlterableConfig one : operations) {
            if (one.configOperation() == OpType.DELETE.id()) {
                continue;
            }
            if (one.name().endsWith(".replication.throttled.rate")) {
                throw Errors.INVALID_CONFIG.exception(
                        "Proglog cannot limit the rate of a reassignment: leave out --throttle, and"
                                + " move few partitions at a time"
                                + DevAdvice.choose("", ", or use proglog rebalance --rate"));
            }
            throw Errors.INVALID_REQUEST.exception(
                    "a broker's settings cannot be changed while it runs; change those of a topic,"
                            + " or "
                            + DevAdvice.choose(
                                    "see proglog dev --help",
                                    "see proglog config for those of the node"));
        }
    }
}
