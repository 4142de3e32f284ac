package proglog.kafka;

import io.netty.channel.Channel;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.timeout.IdleStateHandler;
import io.opentelemetry.api.metrics.Meter;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.NotCoordinatorException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.grpc.Parts;
import proglog.kafka.faults.FaultConfig;
import proglog.kafka.faults.Faults;
import proglog.kafka.groups.Coordinator;
import proglog.kafka.groups.GroupRoom;
import proglog.kafka.network.Arrival;
import proglog.kafka.network.Client;
import proglog.kafka.network.Connection;
import proglog.kafka.network.FrameReader;
import proglog.kafka.network.Handshakes;
import proglog.kafka.network.KafkaListener.Protocol;
import proglog.kafka.network.KafkaTls;
import proglog.kafka.network.Listener;
import proglog.kafka.network.Listeners;
import proglog.kafka.network.Login;
import proglog.kafka.network.Logins;
import proglog.kafka.network.MemoryPool;
import proglog.kafka.network.RequestHandler;
import proglog.kafka.network.Sockets;
import proglog.kafka.network.UsersFile;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.Limits;
import proglog.kafka.protocol.ServedVersions;
import proglog.limits.ConnectionSlots;
import proglog.limits.LogThrottle;
import proglog.security.Authorizer;
import proglog.security.Security;
import proglog.topics.MetadataCache;
import proglog.topics.Topics;

/// The listeners on which a node serves Kafka's clients. Thread-safe.
public final class KafkaPort implements AutoCloseable {

    private static final Logger logger = LoggerFactory.getLogger(KafkaPort.class);

    private final Parts parts;
    private final LogThrottle log = new LogThrottle(logger::warn);
    private final ConnectionSlots slots =
            new ConnectionSlots(
                    Limits.CONNECTIONS, Limits.CONNECTIONS_OF_A_HOST, Duration.ZERO, log);
    private final ConnectionSlots newcomers = // that have yet to log in
            new ConnectionSlots(
                    Limits.NEW_CONNECTIONS, Limits.NEW_CONNECTIONS_OF_A_HOST, Duration.ZERO, log);
    private final MemoryPool received = new MemoryPool(Limits.BUDGET_BYTES);
    private final Optional<Security> security;
    private final Optional<Handshakes> handshakes;
    private final boolean admitsAnonymous; // inside TLS
    private final Optional<Logins> logins;
    private final Listeners listeners;
    private final Coordinator coordinator;
    private final Apis apis;
    private final Optional<Faults> faults;
    private final DevFetches fetches;

    /// @param security absent on `proglog dev`
    /// @param faults present there
    /// @param usersFile absent if nobody can log in
    private record Setup(
            List<Listener> listeners,
            Optional<Security> security,
            Optional<FaultConfig> faults,
            KafkaTls tls,
            Optional<Path> usersFile,
            int autoCreated,
            String clusterId) {}

    private KafkaPort(Setup setup, Topics topics, Meter meter, Parts parts) throws IOException {
        this.parts = parts;
        MetadataCache metadata = topics.metadata();
        this.fetches = new DevFetches(metadata);
        this.security = setup.security();
        this.handshakes = security.map(files -> new Handshakes(setup.tls(), files.tls()));
        this.admitsAnonymous = setup.tls().clientAuth() != KafkaTls.ClientAuth.REQUIRED;
        this.logins =
                setup.usersFile().isEmpty()
                        ? Optional.empty()
                        : Optional.of(
                                Logins.open(
                                        setup.usersFile().get(), topics.access(), meter, parts));
        this.coordinator = parts.add(Coordinator.start(topics), Coordinator::close);
        this.faults = setup.faults().map(config -> new Faults(config, topics, coordinator));
        Sockets sockets = parts.add(new Sockets(), Sockets::close);
        this.listeners = sockets.bind(setup.listeners());
        this.apis =
                new Apis(
                        topics,
                        listeners,
                        this::served,
                        coordinator,
                        received,
                        setup.autoCreated(),
                        setup.clusterId(),
                        meter);
        parts.add(
                meter.gaugeBuilder("proglog.kafka.connections")
                        .ofLongs()
                        .setUnit("{connection}")
                        .setDescription("Open connections of Kafka's clients")
                        .buildWithCallback(
                                gauge -> gauge.record(slots.taken() + newcomers.taken())),
                gauge -> gauge.close());
        listeners.announce(metadata); // first, so that a client finds this node among the brokers
        sockets.open(this::accept);
        if (admitsAnonymous) {
            logger.warn(
                    "kafka-ssl-client-auth is {}: on kafka-port and on a listener with SSL, {} is"
                            + " User:ANONYMOUS unless it logs in",
                    setup.tls().clientAuth(),
                    setup.tls().clientAuth() == KafkaTls.ClientAuth.NONE
                            ? "every client, even with a certificate,"
                            : "a client without a certificate");
        }
    }

    /// Serves `topics`, with the certificate and the ACL of `security`.
    public static KafkaPort start(
            KafkaConfig config, Topics topics, Security security, Meter meter, String clusterId)
            throws IOException {
        boolean hasNoAcl = config.isPlaintext() && config.listeners().size() == 1;
        return start(
                new Setup(
                        config.listeners().stream().map(Listener::of).toList(),
                        Optional.of(security.with(topics.access().beside(security.rules()))),
                        Optional.empty(),
                        config.tls(),
                        config.usersFile().filter(_ -> !hasNoAcl),
                        config.autoCreatedPartitions(),
                        clusterId),
                topics,
                meter);
    }

    /// Serves the `topics` of a cluster of one node on all `listeners`, without an ACL.
    public static KafkaPort startForDev(
            List<DevListener> listeners,
            FaultConfig faults,
            int autoCreated,
            Topics topics,
            Meter meter,
            String clusterId)
            throws IOException {
        List<Listener> open = listeners.stream().map(DevListener::listener).toList();
        return start(
                new Setup(
                        open,
                        Optional.empty(),
                        Optional.of(faults),
                        KafkaTls.DEFAULT,
                        Optional.empty(),
                        autoCreated,
                        clusterId),
                topics,
                meter);
    }

    private static KafkaPort start(Setup setup, Topics topics, Meter meter) throws IOException {
        Parts parts = new Parts();
        try {
            return new KafkaPort(setup, topics, meter, parts);
        } catch (IOException | RuntimeException failure) {
            parts.close();
            throw failure;
        }
    }

    private void accept(Listener listener, Channel channel) {
        Protocol protocol = listener.protocol();
        Client client = new Client(channel, log);
        Optional<Logins> passwords = logins(protocol);
        if (!client.takeSlot(passwords.isPresent() ? newcomers : slots)) {
            return;
        }
        ChannelPipeline pipeline = channel.pipeline().addLast(apis.metrics());
        if (protocol.isEncrypted()) {
            handshakes.orElseThrow().begin(pipeline, protocol, passwords.isPresent());
        } else if (protocol == Protocol.SASL_PLAINTEXT) { // as the end of a TLS handshake would
            client.slot().use(Login.NEWCOMER);
        }
        pipeline.addLast(new IdleStateHandler(0, 0, Limits.IDLE.toSeconds(), TimeUnit.SECONDS));
        passwords.ifPresent(all ->
                pipeline.addLast(
                        new Login(
                                all,
                                client,
                                exempt(protocol),
                                slots,
                                apis.metrics()::requested,
                                apis::withFeatures)));
        Optional<Authorizer> rules =
                protocol == Protocol.PLAINTEXT_WITHOUT_ACL
                        ? Optional.empty()
                        : Optional.of(security.orElseThrow().rules());
        RequestHandler handler = handler(listener, client);
        pipeline.addLast(
                new FrameReader(
                        received,
                        client,
                        () ->
                                Connection.start(
                                        client,
                                        Caller.of(channel, rules),
                                        client.slot(),
                                        handler)));
    }

    private Login.Exempt exempt(Protocol protocol) {
        if (protocol.needsLogin()) {
            return Login.Exempt.NOBODY;
        }
        return admitsAnonymous ? Login.Exempt.EVERYONE : Login.Exempt.CERTIFIED;
    }

    private RequestHandler handler(Listener listener, Client client) {
        var local = (InetSocketAddress) client.channel().localAddress();
        RequestHandler handler =
                apis.after(
                        new Arrival(
                                listeners,
                                listener,
                                local.getAddress(),
                                client.peer().getAddress()));
        return faults.map(all -> all.before(new DevRequests(handler, fetches))).orElse(handler);
    }

    // Empty if a client of `protocol` cannot log in.
    private Optional<Logins> logins(Protocol protocol) {
        return logins.filter(all ->
                protocol.needsLogin()
                        || (protocol == Protocol.SSL_OR_SASL_SSL && all.mayBeEnabled()));
    }

    // As in Kafka, each of its four protocols lists the requests of SASL.
    private ServedVersions served(Protocol protocol) {
        boolean isOfKafkaPort =
                protocol == Protocol.SSL_OR_SASL_SSL || protocol == Protocol.PLAINTEXT_WITHOUT_ACL;
        return isOfKafkaPort && logins(protocol).isEmpty()
                ? ServedVersions.WITHOUT_SASL
                : ServedVersions.WITH_SASL;
    }

    /// Only a port of [#startForDev] has faults.
    public Optional<Faults> faults() {
        return faults;
    }

    /// The requests that have got an error in the last minutes, the latest first.
    public List<RejectedRequests> rejections() {
        return apis.rejections().recent();
    }

    /// How many connected clients with `clientId` have fetched from that partition. Only a port of
    /// [#startForDev] knows.
    public long fetchers(String clientId, String topic, int partition) {
        return fetches.count(clientId, topic, partition);
    }

    /// Whether the users in effect match their file; false after an invalid change.
    public boolean hasNewestUsers() {
        return logins.map(all -> all.users().isNewest()).orElse(true);
    }

    /// The [UsersFile#checksum] of the users file in effect; empty without one.
    public Optional<Long> usersChecksum() {
        return logins.flatMap(all -> all.users().current()).map(UsersFile::checksum);
    }

    /// The used fraction of each limit that the port's clients share, by its name.
    public Map<String, Double> usage() {
        Map<String, Double> all = new HashMap<>();
        all.put("kafka_connections", slots.usage());
        all.put("fetch_sessions", apis.sessionUsage());
        try {
            all.putAll(coordinator.with(GroupRoom::usage));
        } catch (NotCoordinatorException _) {
            // another node measures the groups
        }
        return all;
    }

    /// How many log-ins have failed since the port's start.
    public long failedLogins() {
        return logins.map(Logins::failures).orElse(0L);
    }

    /// The address of the first listener, with the actual port if 0 was requested. The test kit
    /// calls this by reflection.
    public InetSocketAddress address() {
        return listeners.all().getFirst().bind();
    }

    /// Closes all connections; clients retry the requests that got no response. Closing again does
    /// nothing.
    @Override
    public void close() {
        parts.close();
    }
}
