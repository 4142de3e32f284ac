package proglog.kafka;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.opentelemetry.api.metrics.Meter;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.ConnectionSlots;
import proglog.HostPort;
import proglog.LogThrottle;
import proglog.grpc.Parts;
import proglog.named.Topics;
import proglog.security.Authorizer;
import proglog.security.Security;

/// The port on which a node serves Kafka's clients. Thread-safe.
public final class KafkaPort implements AutoCloseable {

    private static final Logger logger = LoggerFactory.getLogger(KafkaPort.class);
    private static final Duration STOP = Duration.ofSeconds(1);

    // The JDK's TLS takes a little less than Netty's pieces of 16 KiB. Netty would then copy each
    // further piece of a response behind the rest of the last one.
    private static final int TLS_RECORD_BYTES = 16_000;

    private final Parts parts = new Parts();
    private final LogThrottle log = new LogThrottle(logger::warn);
    private final ConnectionSlots slots =
            new ConnectionSlots(
                    Limits.CONNECTIONS, Limits.CONNECTIONS_OF_A_HOST, Duration.ZERO, log);
    private final ConnectionSlots newcomers = // that have yet to log in
            new ConnectionSlots(
                    Limits.NEW_CONNECTIONS, Limits.NEW_CONNECTIONS_OF_A_HOST, Duration.ZERO, log);
    private final MemoryPool received = new MemoryPool(Limits.BUDGET_BYTES);
    private final KafkaConfig config;
    private final Optional<Security> security; // present unless the port is in plaintext
    private final Optional<Logins> logins;
    private final Apis apis;
    private final EventLoopGroup loops;
    private InetSocketAddress address; // set once, by start

    private KafkaPort(
            KafkaConfig config,
            Topics topics,
            Optional<Security> security,
            Meter meter,
            String clusterId)
            throws IOException {
        this.config = config;
        this.security = security;
        this.address = config.bind();
        this.logins =
                config.usersFile().isEmpty() || config.isPlaintext()
                        ? Optional.empty()
                        : Optional.of(
                                Logins.open(
                                        config.usersFile().get(), topics.access(), meter, parts));
        this.apis =
                new Apis(
                        topics,
                        this::served,
                        parts.add(Coordinator.start(topics), Coordinator::close),
                        received,
                        config.autoCreatedPartitions(),
                        clusterId,
                        meter);
        parts.add(
                meter.gaugeBuilder("proglog.kafka.connections")
                        .ofLongs()
                        .setUnit("{connection}")
                        .setDescription("Open connections of Kafka's clients")
                        .buildWithCallback(
                                gauge -> gauge.record(slots.taken() + newcomers.taken())),
                gauge -> gauge.close());
        this.loops =
                parts.add(
                        new MultiThreadIoEventLoopGroup(
                                Runtime.getRuntime().availableProcessors(),
                                new DefaultThreadFactory("kafka-io", true),
                                NioIoHandler.newFactory()),
                        group ->
                                group.shutdownGracefully(0, STOP.toMillis(), TimeUnit.MILLISECONDS)
                                        .awaitUninterruptibly(2 * STOP.toMillis()));
    }

    /// Serves `topics`, with the certificate and the ACL of `security`.
    public static KafkaPort start(
            KafkaConfig config, Topics topics, Security security, Meter meter, String clusterId)
            throws IOException {
        Security both = security.with(topics.access().beside(security.rules()));
        KafkaPort port = new KafkaPort(config, topics, Optional.of(both), meter, clusterId);
        try {
            port.listen(topics, config.bind(), _ -> port.apis);
            return port;
        } catch (IOException | RuntimeException failure) {
            port.close();
            throw failure;
        }
    }

    /// Serves the `topics` of a cluster of one node on all `listeners`, without an ACL.
    public static KafkaPort startForDev(
            List<DevListener> listeners,
            int autoCreated,
            Topics topics,
            Meter meter,
            String clusterId)
            throws IOException {
        var loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        var plaintext = new KafkaConfig(loopback, HostPort.of(loopback), true, autoCreated);
        KafkaPort port = new KafkaPort(plaintext, topics, Optional.empty(), meter, clusterId);
        try {
            for (DevListener one : listeners) {
                port.listen(topics, one.bind(), channel -> DevRequests.of(port.apis, one, channel));
            }
            return port;
        } catch (IOException | RuntimeException failure) {
            port.close();
            throw failure;
        }
    }

    private void listen(
            Topics topics, InetSocketAddress bind, Function<Channel, RequestHandler> handler)
            throws IOException {
        ChannelFuture bound =
                new ServerBootstrap()
                        .group(loops)
                        .channel(NioServerSocketChannel.class)
                        .option(ChannelOption.AUTO_READ, false)
                        .childOption(ChannelOption.TCP_NODELAY, true)
                        .childOption(ChannelOption.SO_KEEPALIVE, true)
                        .childHandler(
                                new ChannelInitializer<>() {
                                    @Override
                                    protected void initChannel(Channel channel) {
                                        accept(channel, handler.apply(channel));
                                    }
                                })
                        .bind(bind)
                        .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(
                    "cannot listen on %s, the kafka-port: %s"
                            .formatted(HostPort.of(bind), bound.cause().getMessage()),
                    bound.cause());
        }
        address = (InetSocketAddress) bound.channel().localAddress();
        HostPort told = config.advertised();
        topics.announce(
                new HostPort(told.host(), told.port() == 0 ? address.getPort() : told.port())
                        .toString());
        bound.channel()
                .config()
                .setAutoRead(true); // now a client finds this node among the brokers
        logger.info(
                "listening for Kafka's clients on {}{}",
                HostPort.of(address),
                config.isPlaintext() ? ", in plaintext" : "");
    }

    private void accept(Channel channel, RequestHandler handler) {
        Client client = new Client(channel, log);
        Optional<Logins> passwords = enabledLogins();
        if (!client.takeSlot(passwords.isPresent() ? newcomers : slots)) {
            return;
        }
        ChannelPipeline pipeline = channel.pipeline().addLast(apis.metrics());
        if (!config.isPlaintext()) {
            pipeline.addLast(security.orElseThrow().tls().acceptOperator(Limits.IDLE));
            SslHandler tls = pipeline.get(SslHandler.class);
            tls.setWrapDataSize(TLS_RECORD_BYTES);
            if (passwords.isEmpty()) { // otherwise a certificate is optional, but is verified
                tls.engine().setNeedClientAuth(true);
            }
        }
        Optional<Authorizer> rules =
                security.filter(_ -> !config.isPlaintext()).map(Security::rules);
        pipeline.addLast(new IdleStateHandler(0, 0, Limits.IDLE.toSeconds(), TimeUnit.SECONDS));
        passwords.ifPresent(all ->
                pipeline.addLast(
                        new Login(
                                all,
                                client,
                                slots,
                                apis.metrics()::requested,
                                apis::withFeatures)));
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

    private Optional<Logins> enabledLogins() {
        return logins.filter(Logins::mayBeEnabled);
    }

    private ServedVersions served() {
        return enabledLogins().isPresent() ? ServedVersions.WITH_SASL : ServedVersions.WITHOUT_SASL;
    }

    /// Whether the users in effect match their file; false after an invalid change.
    public boolean hasNewestUsers() {
        return logins.map(all -> all.users().isNewest()).orElse(true);
    }

    /// The [UsersFile#checksum] of the users file in effect; empty without one.
    public Optional<Long> usersChecksum() {
        return logins.flatMap(all -> all.users().current()).map(UsersFile::checksum);
    }

    /// The address, with the actual port if 0 was requested.
    public InetSocketAddress address() {
        return address;
    }

    /// Closes all connections; clients retry the requests that got no response. Closing again does
    /// nothing.
    @Override
    public void close() {
        parts.close();
    }
}
