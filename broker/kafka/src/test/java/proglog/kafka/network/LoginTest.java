package proglog.kafka.network;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateHandler;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFinalMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFirstMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ServerFirstMessage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.Limits;
import proglog.limits.ConnectionSlots;
import proglog.limits.LogThrottle;
import proglog.security.Subject;
import proglog.security.cli.CertsCommand;

/// The log-in of clients, on channels without a socket or a clock.
final class LoginTest {

    private static final String PASSWORD = "pën=cil, 鉛筆";
    private static final String SCRAM = "SCRAM-SHA-256";
    private static final UsersFile USERS =
            UsersFile.create().with("ann", PASSWORD).with("bob", "ink");

    private static SslContext serverTls;
    private static SslContext anonymousTls;
    private static SslContext certifiedTls;

    private final List<String> audit = new ArrayList<>();
    private final Queue<Runnable> hashing = new ArrayDeque<>();
    private final LogThrottle log = new LogThrottle(_ -> {});
    private final ConnectionSlots slots = new ConnectionSlots(9, 9, Duration.ZERO, log);
    private final ConnectionSlots newcomers = new ConnectionSlots(18, 18, Duration.ZERO, log);
    private Path file;
    private Users users;
    private Logins logins;
    private long nanoTime;

    @BeforeAll
    static void issueCertificates(@TempDir File directory) throws IOException {
        assertThat(CertsCommand.commandLine().execute("--dir", directory.toString())).isZero();
        File ca = new File(directory, "ca.pem");
        serverTls =
                SslContextBuilder.forServer(
                                new File(directory, "server.pem"),
                                new File(directory, "server-key.pem"))
                        .trustManager(ca)
                        .clientAuth(ClientAuth.OPTIONAL)
                        .build();
        SslContextBuilder client =
                SslContextBuilder.forClient().trustManager(ca).endpointIdentificationAlgorithm("");
        anonymousTls = client.build();
        certifiedTls =
                client.keyManager(
                                new File(directory, "root.pem"),
                                new File(directory, "root-key.pem"))
                        .build();
    }

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        file = Files.writeString(directory.resolve("users"), USERS.text());
        users = Users.open(file);
        users.close(); // the tests check the file themselves
        logins = new Logins(users, hashing::add, audit::add, () -> nanoTime);
    }

    @AfterEach
    void noPasswordIsAudited() {
        assertThat(audit).noneMatch(line -> line.contains("cil"));
    }

    private void change(UsersFile next) throws IOException {
        Files.writeString(file, next.text());
        users.check();
    }

    private void hashAll() {
        while (!hashing.isEmpty()) {
            hashing.remove().run();
        }
    }

    /// The client's end of a connection.
    private final class Peer {

        private final Queue<RequestHeader> sent = new ArrayDeque<>();
        private final EmbeddedChannel channel;
        private final Client client;

        Peer() {
            this("127.0.0.1");
        }

        Peer(String host) {
            this(host, Login.Exempt.CERTIFIED);
        }

        Peer(String host, Login.Exempt exempt) {
            channel =
                    new EmbeddedChannel() {
                        @Override
                        protected SocketAddress remoteAddress0() {
                            return new InetSocketAddress(InetAddress.ofLiteral(host), 1);
                        }
                    };
            channel.freezeTime();
            client = new Client(channel, log);
            channel.pipeline()
                    .addLast(new IdleStateHandler(0, 0, Limits.IDLE.toSeconds(), TimeUnit.SECONDS))
                    .addLast(new Login(logins, client, exempt, slots, _ -> {}, same -> same));
        }

        /// Takes a slot for newcomers and completes a TLS handshake. It can send nothing
        /// afterwards.
        Peer connect(SslContext tls) {
            assertThat(client.takeSlot(newcomers)).as("whether it gets a slot").isTrue();
            SslHandler server = serverTls.newHandler(channel.alloc());
            channel.pipeline().addFirst(server);
            var remote = new EmbeddedChannel(tls.newHandler(channel.alloc()));
            while (!remote.outboundMessages().isEmpty()) {
                channel.writeInbound(remote.<ByteBuf>readOutbound());
                while (!channel.outboundMessages().isEmpty()) {
                    remote.writeInbound(channel.<ByteBuf>readOutbound());
                }
            }
            assertThat(server.handshakeFuture().isSuccess()).isTrue();
            remote.finishAndReleaseAll();
            return this;
        }

        ByteBuf frame(ApiMessage body, int version) {
            var header = new RequestHeader(ApiKeys.forId(body.apiKey()), (short) version, "", 7);
            sent.add(header);
            ByteBuffer bytes =
                    RequestUtils.serialize(
                            header.data(), header.headerVersion(), body, (short) version);
            return Unpooled.buffer().writeInt(bytes.remaining()).writeBytes(bytes);
        }

        void send(ApiMessage body, int version) {
            ByteBuf frame = frame(body, version);
            while (frame.isReadable() && channel.isOpen()) { // as slowly as a network may
                channel.writeInbound(frame.readRetainedSlice(1));
            }
        }

        byte[] receiveBytes() {
            hashAll();
            channel.runPendingTasks();
            ByteBuf frame = requireNonNull(channel.readOutbound());
            assertThat(frame.readInt()).isEqualTo(frame.readableBytes());
            byte[] bytes = ByteBufUtil.getBytes(frame);
            frame.release();
            return bytes;
        }

        ApiMessage receive() {
            return AbstractResponse.parseResponse(ByteBuffer.wrap(receiveBytes()), sent.remove())
                    .data();
        }

        Peer handshake(String mechanism, int version) {
            send(new SaslHandshakeRequestData().setMechanism(mechanism), version);
            assertThat(((SaslHandshakeResponseData) receive()).errorCode()).isZero();
            return this;
        }

        /// @param version of SaslAuthenticate, or -1 for a bare token
        void token(String token, int version) {
            byte[] bytes = token.getBytes(UTF_8);
            if (version < 0) {
                channel.writeInbound(Unpooled.buffer().writeInt(bytes.length).writeBytes(bytes));
            } else {
                send(new SaslAuthenticateRequestData().setAuthBytes(bytes), version);
            }
        }

        byte[] token(int version) {
            return version < 0
                    ? receiveBytes()
                    : ((SaslAuthenticateResponseData) receive()).authBytes();
        }

        /// Runs the exchange up to and including the client's last token.
        Peer claim(String mechanism, String name, String password, int version) throws IOException {
            handshake(mechanism, version < 0 ? 0 : 1);
            token(
                    mechanism.equals("PLAIN")
                            ? "\0%s\0%s".formatted(name, password)
                            : prove(mechanism, "n,,n=" + name, password, version, nonce -> nonce),
                    version);
            return this;
        }

        /// Sends SCRAM's first token, and returns the last.
        String prove(
                String mechanism,
                String start,
                String password,
                int version,
                UnaryOperator<String> nonce)
                throws IOException {
            token(start + ",r=mine", version);
            var first = new ClientFirstMessage((start + ",r=mine").getBytes(UTF_8));
            var challenge = new ServerFirstMessage(token(version));
            var last =
                    new ClientFinalMessage("n,,".getBytes(UTF_8), nonce.apply(challenge.nonce()));
            byte[] proof =
                    User.hash(
                            ScramMechanism.forMechanismName(mechanism),
                            scram ->
                                    scram.clientProof(
                                            scram.saltedPassword(
                                                    password,
                                                    challenge.salt(),
                                                    challenge.iterations()),
                                            first,
                                            challenge,
                                            last));
            return last.clientFinalMessageWithoutProof()
                    + ",p="
                    + Base64.getEncoder().encodeToString(proof);
        }

        void pass(Duration time) {
            hashAll();
            channel.runPendingTasks();
            channel.advanceTimeBy(time.toNanos(), TimeUnit.NANOSECONDS);
            channel.runPendingTasks();
        }

        Peer isLoggedInAs(String name) {
            pass(Limits.IDLE.multipliedBy(2));
            assertThat(channel.isOpen()).isTrue();
            assertThat(channel.attr(Caller.USER).get()).isEqualTo(new Subject(name));
            assertThat(channel.pipeline().get(Login.class)).isNull();
            return this;
        }

        boolean isLoggedInAtOnce() {
            pass(Duration.ZERO);
            return channel.attr(Caller.USER).get() != null;
        }

        void waitsForTheDelay() {
            pass(Limits.FAILED_LOGIN_DELAY.minusMillis(1));
            assertThat(channel.isOpen()).isTrue();
            assertThat(channel.outboundMessages()).isEmpty();
            assertThat(channel.config().isAutoRead()).isFalse();
            pass(Duration.ofMillis(1));
        }

        Peer isRejectedAfterADelay() {
            waitsForTheDelay();
            assertThat(channel.isOpen()).isFalse();
            assertThat(channel.attr(Caller.USER).get()).isNull();
            assertThat(channel.inboundMessages()).as("what has reached the port").isEmpty();
            return this;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", SCRAM, "SCRAM-SHA-512"})
    void logsInWithBareTokensAndEachVersionOfSaslAuthenticate(String mechanism) throws IOException {
        for (int version = -1; version <= 2; version++) {
            Peer peer = new Peer().claim(mechanism, "ann", PASSWORD, version);

            assertThat(new String(peer.token(version), UTF_8))
                    .matches(mechanism.equals("PLAIN") ? "" : "v=.+");
            peer.isLoggedInAs("ann");
        }
        assertThat(audit).isEmpty();
        assertThat(slots.taken()).isEqualTo(4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", SCRAM, "SCRAM-SHA-512"})
    void anUnknownUserIsToldTheSameAsAWrongPassword(String mechanism) throws IOException {
        List<ApiMessage> responses = new ArrayList<>();
        for (String name : List.of("ann", "pencil", "a=2Cnn=3D")) {
            responses.add(
                    new Peer()
                            .claim(mechanism, name, "pencil", 2)
                            .isRejectedAfterADelay()
                            .receive());
        }

        assertThat(responses).containsOnly(responses.getFirst());
        assertThat(((SaslAuthenticateResponseData) responses.getFirst()).errorCode())
                .isEqualTo(Errors.SASL_AUTHENTICATION_FAILED.code());
        assertThat(audit)
                .startsWith(
                        "unauthenticated subject=\"ann\" reason=\"wrong password\" method=\"kafka\""
                                + " peer=127.0.0.1:1",
                        "unauthenticated reason=\"unknown user\" method=\"kafka\""
                                + " peer=127.0.0.1:1");
        assertThat(slots.taken()).isZero();
    }

    @Test
    void aWrongBareTokenOnlyClosesTheConnection() throws IOException {
        Peer peer = new Peer().claim("PLAIN", "ann", "ink", -1).isRejectedAfterADelay();

        assertThat(peer.channel.outboundMessages()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"ann, true", "bob, false"})
    void aUserActsOnlyAsThatUser(String authorizationId, boolean isAccepted) throws IOException {
        Peer plain = new Peer().handshake("PLAIN", 1);
        plain.token(authorizationId + "\0ann\0" + PASSWORD, 2);
        Peer scram = new Peer().handshake(SCRAM, 1);
        String start = "n,a=%s,n=ann".formatted(authorizationId);
        scram.token(scram.prove(SCRAM, start, PASSWORD, 2, nonce -> nonce), 2);

        for (Peer peer : List.of(plain, scram)) {
            var _ = isAccepted ? peer.isLoggedInAs("ann") : peer.isRejectedAfterADelay();
        }
    }

    @Test
    void acceptsTheNonceOfAnOldLibrdkafkaButNoReplay() throws IOException {
        Peer old = new Peer().handshake(SCRAM, 1);
        String last = old.prove(SCRAM, "n,,n=ann", PASSWORD, 0, nonce -> "mine" + nonce);
        old.token(last, 0);
        old.isLoggedInAs("ann");

        Peer replaying = new Peer().handshake(SCRAM, 1);
        replaying.token("n,,n=ann,r=mine", 0);
        var _ = replaying.token(0);
        replaying.token(last, 0);
        replaying.isRejectedAfterADelay();
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", SCRAM})
    void rejectsMalformedTokens(String mechanism) {
        for (String token :
                List.of("", PASSWORD, "\0ann\0", "n,,n=a=b,r=x", "n,,n=" + "a".repeat(3000))) {
            Peer peer = new Peer().handshake(mechanism, 0);
            peer.token(token, -1);
            peer.isRejectedAfterADelay();
        }
        assertThat(audit).isNotEmpty().allMatch(line -> line.contains("malformed token"));
    }

    @Test
    void listsTheMechanismsForAClientWithAnother() {
        Peer peer = new Peer();
        peer.send(new SaslHandshakeRequestData().setMechanism("GSSAPI"), 1);

        assertThat(peer.isRejectedAfterADelay().receive())
                .isEqualTo(
                        new SaslHandshakeResponseData()
                                .setErrorCode(Errors.UNSUPPORTED_SASL_MECHANISM.code())
                                .setMechanisms(List.of(SCRAM, "SCRAM-SHA-512", "PLAIN")));
    }

    @Test
    void servesOnlyTheHandshakeBeforeTheLogIn() {
        Peer peer = new Peer();
        peer.send(new ApiVersionsRequestData(), 0);
        assertThat(((ApiVersionsResponseData) peer.receive()).apiKeys())
                .anyMatch(api -> api.apiKey() == ApiKeys.SASL_AUTHENTICATE.id);
        peer.send(new MetadataRequestData(), 12);
        peer.isRejectedAfterADelay();
        assertThat(audit).singleElement().asString().contains("needs SASL_SSL or a certificate");

        Peer begun = new Peer().handshake(SCRAM, 1);
        begun.send(new MetadataRequestData(), 12);
        begun.isRejectedAfterADelay();

        Peer early = new Peer();
        early.token("\0ann\0" + PASSWORD, 2);
        assertThat(
                        ((SaslAuthenticateResponseData) early.isRejectedAfterADelay().receive())
                                .errorCode())
                .isEqualTo(Errors.ILLEGAL_SASL_STATE.code());
    }

    @Test
    void aClientHasLittleMemoryBeforeItsLogIn() throws IOException {
        Peer large = new Peer().handshake("PLAIN", 0);
        large.channel.writeInbound(Unpooled.copyInt(Limits.LOGIN_BYTES + 1));
        large.isRejectedAfterADelay();

        Peer hasty = new Peer().claim("PLAIN", "ann", PASSWORD, 2);
        hasty.channel.writeInbound(Unpooled.wrappedBuffer(new byte[Limits.LOGIN_BYTES + 1]));
        hasty.isRejectedAfterADelay();

        Peer asking = new Peer();
        for (int i = 0; i < 100; i++) {
            asking.send(new ApiVersionsRequestData(), 0);
        }
        assertThat(asking.channel.outboundMessages()).hasSize(3);
        asking.channel.releaseOutbound();
        asking.isRejectedAfterADelay();
    }

    @Test
    void eachStepOfALogInMayTakeAsLongAsAConnectionMayBeIdle() throws IOException {
        Duration pause = Limits.IDLE.minusSeconds(1);
        Peer peer = new Peer();
        peer.pass(pause);
        peer.handshake(SCRAM, 1).pass(pause);
        String proof = peer.prove(SCRAM, "n,,n=bob", "ink", 2, nonce -> nonce);
        peer.pass(pause);
        peer.token(proof, 2);

        peer.isLoggedInAs("bob");
        assertThat(audit).isEmpty();
    }

    @Test
    void aLogInWithoutProgressEnds() {
        Peer peer = new Peer();
        peer.handshake(SCRAM, 1).pass(Limits.IDLE);

        peer.isRejectedAfterADelay();
        assertThat(audit).singleElement().asString().contains("no progress for 10 minutes");
    }

    @Test
    void aSlowLogInIsEvictedAfterIdleConnections() {
        List<Peer> peers = Stream.generate(Peer::new).limit(18).toList();
        peers.forEach(peer -> {
            assertThat(peer.client.takeSlot(newcomers)).isTrue();
            peer.client.slot().use(Login.NEWCOMER);
        });
        Peer slow = peers.getFirst().handshake(SCRAM, 1);

        assertThat(new Peer().client.takeSlot(newcomers)).isTrue();

        assertThat(slow.channel.isOpen()).isTrue();
        assertThat(peers).filteredOn(peer -> !peer.channel.isOpen()).hasSize(1);
    }

    @Test
    void passesOnARequestThatArrivesWhileThePasswordIsHashed() throws IOException {
        Peer peer = new Peer().claim("PLAIN", "ann", PASSWORD, 2);
        ByteBuf request = peer.frame(new MetadataRequestData(), 12);
        peer.channel.writeInbound(request.copy());
        assertThat(peer.channel.inboundMessages()).isEmpty();
        assertThat(hashing).as("what is left to another thread").hasSize(1);

        assertThat(peer.isLoggedInAs("ann").channel.inboundMessages()).containsExactly(request);
    }

    @Test
    void aStormOfFailuresStallsNobodyAndFloodsNoLog() throws IOException {
        List<Peer> storm = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            storm.add(new Peer().handshake("PLAIN", 1));
        }
        Peer other = new Peer("127.0.0.2").handshake("PLAIN", 1);
        storm.forEach(peer -> peer.token("\0ann\0pencil", 2));
        other.token("\0ann\0" + PASSWORD, 2);

        hashing.remove().run();
        hashing.remove().run();
        other.channel.runPendingTasks();
        assertThat(other.channel.attr(Caller.USER).get()).as("after its turn").isNotNull();

        storm.forEach(Peer::isRejectedAfterADelay);
        assertThat(audit).hasSizeBetween(3, 6);
        new Peer().claim("PLAIN", "ann", PASSWORD, 2).isLoggedInAs("ann");
    }

    @Test
    void idleClientsOfManyHostsDoNotLockNewOnesOut() {
        List<Peer> idle = new ArrayList<>();
        for (int host = 1; host <= 18; host++) {
            idle.add(new Peer("127.0.1." + host).connect(anonymousTls));
        }

        assertThat(new Peer().connect(certifiedTls).channel.isOpen()).isTrue();
        assertThat(idle).filteredOn(peer -> !peer.channel.isOpen()).hasSize(1);
    }

    @Test
    void onlyAClientWithACertificateMayStayIdle() {
        Peer certified = new Peer().connect(certifiedTls);
        Peer anonymous = new Peer().connect(anonymousTls);
        for (Peer peer : List.of(certified, anonymous)) {
            peer.pass(Limits.IDLE);
            peer.pass(Limits.FAILED_LOGIN_DELAY);
        }

        assertThat(certified.channel.isOpen()).isTrue();
        assertThat(anonymous.channel.isOpen()).isFalse();
        assertThat(audit).singleElement().asString().contains("no progress for 10 minutes");
    }

    @Test
    void aClientWithoutACertificateNeedsNoLogInIfEveryoneIsExempt() {
        Peer anonymous = new Peer("127.0.0.1", Login.Exempt.EVERYONE).connect(anonymousTls);
        ByteBuf request = anonymous.frame(new MetadataRequestData(), 12);

        anonymous.channel.pipeline().context(SslHandler.class).fireChannelRead(request.copy());

        assertThat(anonymous.channel.inboundMessages()).containsExactly(request);
        assertThat(anonymous.client.principal()).isEqualTo("ANONYMOUS");
        assertThat(newcomers.taken()).isZero();
    }

    @Test
    void aClosedConnectionLeavesNoTaskBehind() {
        Peer leaving = new Peer().handshake("PLAIN", 1);
        Peer staying = new Peer().handshake("PLAIN", 1);
        leaving.token("\0ann\0pencil", 2);
        staying.token("\0ann\0" + PASSWORD, 2);
        var _ = leaving.channel.close();

        hashing.remove().run();

        assertThat(hashing).isEmpty();
        staying.isLoggedInAs("ann");
    }

    @Test
    void theTimeForAuditingDoesNotShowInTheDelay() throws IOException {
        Duration auditing = Duration.ofMillis(100);
        List<Peer> peers = new ArrayList<>();
        Consumer<String> slowLog =
                _ ->
                        peers.getFirst()
                                .channel
                                .advanceTimeBy(auditing.toNanos(), TimeUnit.NANOSECONDS);
        logins = new Logins(users, hashing::add, slowLog, () -> nanoTime);
        peers.add(new Peer());

        Peer peer = peers.getFirst().claim(SCRAM, "ann", "pencil", 2);
        peer.pass(Limits.FAILED_LOGIN_DELAY.minus(auditing));

        assertThat(peer.channel.isOpen()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", SCRAM})
    void afterAWrongPasswordASuccessOfThatHostTakesAsLongAsAFailure(String mechanism)
            throws IOException {
        Peer guess = new Peer().claim(mechanism, "ann", "pencil", 2);
        assertThat(guess.isLoggedInAtOnce()).isFalse();
        var _ = guess.channel.close();

        for (int i = 0; i < 2; i++) { // a success does not end the suspicion
            Peer right = new Peer().claim(mechanism, "bob", "ink", 2);
            ByteBuf request = right.frame(new MetadataRequestData(), 12);
            right.channel.writeInbound(request.copy());
            right.waitsForTheDelay();
            assertThat(right.channel.outboundMessages()).hasSize(1);
            assertThat(right.channel.config().isAutoRead()).isTrue();
            assertThat(right.isLoggedInAs("bob").channel.inboundMessages())
                    .containsExactly(request);
        }
        assertThat(new Peer("127.0.0.2").claim(mechanism, "bob", "ink", 2).isLoggedInAtOnce())
                .isTrue();
        nanoTime += Limits.SUSPICION.toNanos();
        assertThat(new Peer().claim(mechanism, "bob", "ink", 2).isLoggedInAtOnce()).isTrue();
    }

    @Test
    void theDelayOfASuccessDoesNotCountAgainstTheTimeForALogIn() throws IOException {
        logins.suspect(InetAddress.ofLiteral("127.0.0.1"));
        Peer late = new Peer();
        late.pass(Limits.IDLE.minusMillis(1));

        late.claim(SCRAM, "bob", "ink", 2).isLoggedInAs("bob");
    }

    @Test
    void suspectsOnlyTheHostsThatFailedLast() throws IOException {
        List<InetAddress> hosts = new ArrayList<>();
        for (int i = 0; i <= Limits.SUSPECTED_HOSTS; i++) {
            hosts.add(InetAddress.getByAddress(new byte[] {127, 1, (byte) (i >> 8), (byte) i}));
            logins.suspect(hosts.getLast());
            logins.suspect(hosts.getFirst());
        }

        assertThat(hosts)
                .filteredOn(host -> !logins.isSuspected(host))
                .containsExactly(hosts.get(1));
    }

    @Test
    void aChangeEndsTheConnectionsOfOnlyThatUser() throws IOException {
        Peer ann = new Peer().claim(SCRAM, "ann", PASSWORD, 2).isLoggedInAs("ann");
        Peer bob = new Peer().claim("PLAIN", "bob", "ink", 2).isLoggedInAs("bob");

        UsersFile changed = USERS.with("cy", "nib").with("bob", "quill");
        change(changed);
        assertThat(ann.channel.isOpen()).isTrue();
        assertThat(bob.channel.isOpen()).isFalse();
        new Peer().claim(SCRAM, "bob", "ink", 2).isRejectedAfterADelay();
        new Peer().claim(SCRAM, "bob", "quill", 2).isLoggedInAs("bob");

        change(changed.without("ann"));
        assertThat(ann.channel.isOpen()).isFalse();
    }

    @Test
    void aChangeDuringALogInFailsIt() throws IOException {
        Peer scram = new Peer().handshake(SCRAM, 1);
        String last = scram.prove(SCRAM, "n,,n=ann", PASSWORD, 2, nonce -> nonce);
        Peer plain = new Peer().claim("PLAIN", "ann", PASSWORD, 2);
        hashAll();

        change(USERS.with("ann", "quill"));
        scram.token(last, 2);

        scram.isRejectedAfterADelay();
        plain.isRejectedAfterADelay();
    }

    @Test
    void anInvalidOrVanishedFileKeepsTheUsers() throws IOException {
        Peer ann = new Peer().claim(SCRAM, "ann", PASSWORD, 2);
        for (String text : List.of("", "ann pencil")) {
            Files.writeString(file, text);
            users.check();
            assertThat(users.isNewest()).isFalse();
            assertThatIOException().as("the next start").isThrownBy(() -> Users.open(file));
        }
        Files.delete(file);
        users.check();
        assertThat(users.isNewest()).isFalse();
        new Peer().claim(SCRAM, "bob", "ink", 2).isLoggedInAs("bob");

        change(USERS);
        assertThat(users.isNewest()).isTrue();
        ann.isLoggedInAs("ann");
    }

    // As the kubelet does with a Secret.
    @Test
    @DisabledOnOs(OS.WINDOWS)
    void followsALinkThatIsSwapped() throws IOException {
        Files.delete(file);
        Files.createSymbolicLink(file, Path.of("..data", "users"));
        for (String name : List.of("ann", "bob")) {
            Path version = Files.createDirectory(file.resolveSibling(name));
            Files.writeString(version.resolve("users"), USERS.without(name).text());
            Files.move(
                    Files.createSymbolicLink(file.resolveSibling("..next"), version),
                    file.resolveSibling("..data"),
                    StandardCopyOption.ATOMIC_MOVE);
            users.check();

            assertThat(users.current().orElseThrow().names()).hasSize(1).doesNotContain(name);
        }
    }
}
